format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }   # put in your council's name and GSS code
edition: { id: "1", title: Permanence procedure }
# The law of England always applies. This rulebook adds one panel, with no deadline, quorum or required paper.
# When you add your policy, keep the panel's code and its outcomes; see "Start with the law" in docs/rulebook-guide.md.

panels:
  permanence_panel:                        # hears every type of request
    chair: chair
    members: [member]                      # appoint as many as you like
    outcomes: [agreed, not_agreed, deferred]
