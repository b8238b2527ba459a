# Who these rules belong to.

format: 2

council:
  code: dudley
  name: Dudley Metropolitan Borough Council
  gss: E08000027
  usual_children: 575 # looked after on a usual day, as last published
