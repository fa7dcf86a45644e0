# Copy to .github/workflows/, and set the variable MESOSMOCK_GIT_URL of your repository.
# Tests check its syntax and run its last two steps. It has not been run on GitHub.
name: chaos
on: [push]

jobs:
  chaos:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: "10.0.x"
      - name: Build the mock
        env:
          MESOSMOCK_GIT_URL: ${{ vars.MESOSMOCK_GIT_URL }}
        run: |
          git clone --depth 1 "$MESOSMOCK_GIT_URL" "$RUNNER_TEMP/source"
          cd "$RUNNER_TEMP/source"
          dotnet publish src/MesosMock -c Release -o "$RUNNER_TEMP/mock"
          echo "$RUNNER_TEMP/mock" >> "$GITHUB_PATH"
      - name: Start the mock
        run: |
          cd "$RUNNER_TEMP"
          mesosmock --headless --like-mesos --port 0 --port-file port > mock.log 2>&1 &
          until [ -s port ]; do kill -0 $! || { cat mock.log; exit 1; }; sleep 0.1; done
          echo "MESOSMOCK_URL=http://127.0.0.1:$(cat port)" >> "$GITHUB_ENV"
      - name: The framework survives a failover
        run: |
          python3 framework.py "$MESOSMOCK_URL" &  # your framework
          mesosmock ctl wait steady --timeout 60s
          mesosmock ctl master failover --gap 1s
          mesosmock ctl wait steady --timeout 2m
          # Only a launch shows that the framework still works.
          mesosmock ctl tasks force 'task(state=RUNNING)' FAILED --mode one
          mesosmock ctl wait steady
          mesosmock ctl lint --fail-on error
