# The roles of the API and other posts that also hold a post, in addition to the people recorded in it or appointed to it.

holders:
  head_of_service_specialist_services: [head_of_service]
  head_of_service: [head_of_service_specialist_services]
  children_in_care_social_worker: [social_worker]
  locality_social_worker: [social_worker]
  iro_representative: [independent_reviewing_officer, iro_manager]
