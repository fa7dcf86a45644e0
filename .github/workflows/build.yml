name: build

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

env:
  DOTNET_CLI_TELEMETRY_OPTOUT: 1
  DOTNET_NOLOGO: 1

jobs:
  # native and system share the compilation of the native program.
  test:
    strategy:
      fail-fast: false
      matrix:
        tiers: [gate, fuzz, native system, packages]
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: "10.0.x"
      - uses: actions/setup-node@v7
        with:
          node-version: 22
      - uses: mamba-org/setup-micromamba@v3
      # Some tests mount folders in a user namespace.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # It installs the rest by .ci/install.
      - run: .ci/run ${{ matrix.tiers }}

  # Tests that need Linux are skipped here, and all others must pass.
  elsewhere:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: "10.0.x"
      - run: dotnet test
      - run: dotnet test tests/MesosMock.Tests --no-build --filter Tier=verdicts
      - run: dotnet test tests/MesosMock.EndToEndTests --no-build --filter Tier=races

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: docker build -t mesosmock .
      - name: It gets healthy
        run: |
          docker run -d --name mock -p 5050:5050 mesosmock
          for _ in $(seq 30); do
            health=$(docker inspect -f '{{.State.Health.Status}}' mock)
            [ "$health" = healthy ] && break
            sleep 1
          done
          docker logs mock
          [ "$health" = healthy ]
          curl -fsS http://127.0.0.1:5050/version

  arm64:
    if: startsWith(github.ref, 'refs/tags/v')
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: "10.0.x"
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/run arm64

  sweeps:
    if: startsWith(github.ref, 'refs/tags/v')
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: "10.0.x"
      - run: .ci/run sweeps

  pack:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: "10.0.x"
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/install
      - run: SYSROOTS=~/.cache/mesosmock-ci/sysroots packaging/make artifacts
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: artifacts

  publish:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [test, elsewhere, image, arm64, sweeps, pack]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: "10.0.x"
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: artifacts
      - name: The tag is the version
        run: test "v$(dotnet msbuild src/MesosMock -getProperty:Version)" = "$GITHUB_REF_NAME"
      - name: Release
        run: gh release create "$GITHUB_REF_NAME" artifacts/* --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
      - name: Packages
        if: env.KEY != ''
        run: dotnet nuget push 'artifacts/*.nupkg' --source nuget.org --api-key "$KEY"
        env:
          KEY: ${{ secrets.NUGET_API_KEY }}
