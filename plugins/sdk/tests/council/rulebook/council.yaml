# The council, and the edition of its policy that these files contain.
council:
  code: anytown
  name: Anytown Council
  gss: E00000000 # the council's code in the register of the Office for National Statistics

edition:
  id: '1.0'
  title: Anytown permanence policy
