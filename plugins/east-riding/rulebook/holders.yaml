# Who holds a post in addition to the people who are recorded in it or appointed to it: roles of the API, and other posts.

holders:
  head_of_childrens_social_care: [head_of_service]
  chair: [deputy_chair]
