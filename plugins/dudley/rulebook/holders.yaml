# Who holds a post in addition to the people who are recorded in it or appointed to it: roles of the API, and other posts.

holders:
  head_of_service_lac: [head_of_service]
  head_of_service: [head_of_service_lac]
  service_manager: [service_manager_fostering_adoption, service_manager_children_in_care_care_leavers]
