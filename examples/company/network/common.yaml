# Definitions shared by the network team's staging and production inventories.
tags:
  router:
    order: 10
    includes: [base]
    vars:
      forwarding: true
