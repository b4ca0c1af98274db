# Replace example.invalid with the place where you keep inventory-script.
# Publishes the database password of each environment. A job gets only the secrets of its own GitHub environment.
name: Publish
"on": workflow_dispatch
jobs:
  publish:
    runs-on: ubuntu-latest
    permissions: {contents: write}
    strategy:
      max-parallel: 1
      matrix: {stage: [staging, production]}
    environment: ${{ matrix.stage }}
    env:
      STAGE: ${{ matrix.stage }}
    steps:
      - uses: actions/checkout@v5
        with: {ref: main}
      - run: npm install --global --install-links --allow-git=root git+https://example.invalid/inventory-script#main
      - name: Encrypt and apply
        env:
          DB_PASSWORD: ${{ secrets.DB_PASSWORD }}
          VAULT_PASSWORD: ${{ secrets.VAULT_PASSWORD }}
        run: >
          inventory-script -i "platform/$STAGE" apply --set-env db_password=DB_PASSWORD
          --vault-id "$STAGE@"<(printenv VAULT_PASSWORD)
      - name: Commit the state if the password has changed
        run: |
          git diff --quiet && exit
          git -c user.name=ci -c user.email=ci@example.org commit -am "Apply platform/$STAGE"
          git push
