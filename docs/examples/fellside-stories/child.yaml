# Opening steps: a child with the reference $reference.
steps:
- social_worker createCase: { reference: $reference, givenName: Wren, familyName: Example, dateOfBirth: 2019-04-02 }
