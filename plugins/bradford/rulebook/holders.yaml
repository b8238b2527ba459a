# Roles of the API, and other posts, that hold a post in addition to the people recorded in it or appointed to it.

holders:
  head_of_service_urgent: [head_of_service]
  service_manager: [social_work_service_manager, through_care_service_manager, resources_service_manager]
