keys:
  signing: { id: starter-3, key: AAAA }
  verifying:
    - { id: Starter, public: "MCowBQYDK2VwAyEA" }
    - { id: starter-1, public: "c2hvcnQ=" }
    - { id: starter-1, public: "c2hvcnQ=" }
    - { public: "c2hvcnQ=" }
