# An exception report that is signed off goes to the panel: a task until it is booked.

facts:
  last_report_signed_off_on: {type: date, means: Day on which the last exception report was signed off.}
  signed_report_written_on: {type: date, means: Day on which that report was written.}
  signed_form_saved_on: {type: date, means: Day on which a signed report on the policy's form was last saved.}
  last_report_booked_on: {type: date, means: Day on which an exception report was last booked on a sitting.}

recorded:
  - {fact: last_report_signed_off_on, from: exception_report, where: &report {accepted_until: null}, member: signed_off_on}
  - {fact: signed_report_written_on, from: exception_report, where: *report, unless: {signed_off_on: null}, member: date}
  - {fact: last_report_signed_off_on, from: form, where: &form {form: exception_report_form}, unless: &unsigned {team_manager_signature: null}, member: first_saved_on}
  - {fact: signed_report_written_on, from: form, where: *form, unless: *unsigned, member: first_saved_on}
  - {fact: signed_form_saved_on, from: form, where: *form, unless: *unsigned, member: date}
  - {fact: last_report_booked_on, from: booking, where: {request_type: exception_report}, member: date}
  - {completes: [book_exception_report], from: booking, where: {request_type: exception_report}}

rules:
  - clauses: [BRA-EXCEPTION-09]
    concerns: {fact: last_report_signed_off_on, known: true}
    when:
      all:
        - {fact: last_report_signed_off_on, known: true}
        # A report can be booked while it waits for its signatures.
        - not: {fact: signed_report_written_on, on_or_before: last_report_booked_on}
        # A form has only the day of its last change, which may follow the booking.
        - not:
            all:
              - {fact: signed_form_saved_on, on_or_after: last_report_signed_off_on}
              - {fact: last_report_booked_on, on_or_after: {fact: signed_form_saved_on, offset: -4 weeks}}
    responsible: social_worker
    creates: {kind: action, code: book_exception_report, due: book_by, occasion: last_report_signed_off_on}
    rule:
      due_date:
        from: [{fact: last_report_signed_off_on, offset: time_to_book_report}]
        returns: {due: book_by}
