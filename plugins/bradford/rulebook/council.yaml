# Who these rules belong to.

format: 2

council:
  code: bradford
  name: City of Bradford Metropolitan District Council
  gss: E08000032
  usual_children: 1366
