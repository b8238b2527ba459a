# Who holds a post beside the people who are recorded in it or appointed to it: roles of the API, and other posts.

holders:
  deputy_director_children_and_families: [deputy_director]
