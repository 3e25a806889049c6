runbooks: { bundel: x.json }
keys:
  verifying:
    - { id: starter-1, public: "MCowBQYDK2VwAyEAYkGpOVsnDGg20G46tP/4CtI3U5vO4CDcnGp9XdXybVA=" }
  reviewing:
    - { id: starter-1, public: "MCowBQYDK2VwAyEA/Y9tMMW4UG/VeBpYcSWmIZKC6p5urzHRvtyYUP4Jm0I=" }
    - { id: reviewer-1, public: "MCowBQYDK2VwAyEAYkGpOVsnDGg20G46tP/4CtI3U5vO4CDcnGp9XdXybVA=" }
    - { id: reviewer-2, public: "MCowBQYDK2VwAyEA/Y9tMMW4UG/VeBpYcSWmIZKC6p5urzHRvtyYUP4Jm0I=" }
    - { id: reviewer-2, public: "MCowBQYDK2VwAyEA/Y9tMMW4UG/VeBpYcSWmIZKC6p5urzHRvtyYUP4Jm0I=" }
