# Replace example.invalid with the place where you keep inventory-script.
repos:
  - repo: https://example.invalid/inventory-script
    rev: main
    hooks:
      - id: inventory-script
        args: [--strict]
