# Who holds a post beside the people who are recorded in it or appointed to it: roles of the API, and other posts.

holders:
  head_of_service_urgent: [head_of_service]
  service_manager: [social_work_service_manager, through_care_service_manager, resources_service_manager]
