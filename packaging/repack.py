"""repack.py FOLDER: makes the wheels and the npm packages, on any system.

One of each has no program, and one of each is made from each native archive in the folder.
Nothing is compiled, so the standard library is enough, and neither hatchling nor npm has to be
downloaded. The same archive gives the same bytes.
"""

import argparse
import base64
import gzip
import hashlib
import io
import json
import re
import stat
import tarfile
import zipfile
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parent.parent
BINDINGS = ROOT / "bindings"
LAUNCHER = "mesosmock-launcher.js"
MACHINES = {"x64": "x86_64", "arm64": "aarch64"}
COMPRESSION = 4

# The oldest glibc 2.x that the tests run with.
GLIBC_MINOR_MIN = 28

# npm gives this time to all files that it packs.
NPM_TIME = 499162500

Files = dict[str, bytes]


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("folder", type=Path)
    folder = parser.parse_args().folder
    folder.mkdir(parents=True, exist_ok=True)
    version = ElementTree.parse(ROOT / "Directory.Build.props").findtext("*/Version", "")

    def write(platform: str, cpu: str, program: bytes, licences: Files) -> None:
        tag = f"py3-none-{platform}"
        wheel = wheel_files(version, tag, program, licences)
        write_zip(folder / f"mesosmock-{version}-{tag}.whl", wheel)
        package = npm_files(version, program) | licences
        write_npm(folder / f"mesosmock-{version}-npm-{cpu}.tgz", package)

    write("any", "any", b"", {"LICENSE": (ROOT / "LICENSE").read_bytes()})
    for archive in folder.glob(f"mesosmock-{version}-linux-*.tar.gz"):
        cpu = archive.name.removesuffix(".tar.gz").rpartition("-")[2]
        licences = read_archive(archive)
        program = licences.pop("mesosmock")
        del licences["config.example.toml"]
        write(f"manylinux_2_{glibc_minor(program)}_{MACHINES[cpu]}", cpu, program, licences)


def read_archive(path: Path) -> Files:
    files = {}
    with tarfile.open(path) as archive:
        for member in archive:
            if content := archive.extractfile(member):
                files[member.name.partition("/")[2]] = content.read()
    return files


def glibc_minor(program: bytes) -> int:
    """The program names the versions of the symbols that it needs, such as GLIBC_2.17."""
    needed = re.findall(rb"GLIBC_2\.(\d+)\0", program)
    return max([GLIBC_MINOR_MIN, *map(int, needed)])


def wheel_files(version: str, tag: str, program: bytes, licences: Files) -> Files:
    info = f"mesosmock-{version}.dist-info"
    sources = sorted((BINDINGS / "python" / "mesosmock").glob("*.*"))
    files = {f"mesosmock/{path.name}": path.read_bytes() for path in sources}
    if program:
        files[f"mesosmock-{version}.data/scripts/mesosmock"] = program
    files |= {f"{info}/licenses/{name}": text for name, text in licences.items()}
    files[f"{info}/METADATA"] = lines(
        "Metadata-Version: 2.1",
        "Name: mesosmock",
        f"Version: {version}",
        "Summary: A mock Mesos cluster in a test",
        "License: MIT",
        "Classifier: Framework :: Pytest",
        "Requires-Python: >=3.9",
    )
    is_pure = "false" if program else "true"
    files[f"{info}/WHEEL"] = lines(
        "Wheel-Version: 1.0", "Generator: mesosmock", f"Root-Is-Purelib: {is_pure}", f"Tag: {tag}"
    )
    files[f"{info}/entry_points.txt"] = lines("[pytest11]", "mesosmock = mesosmock.pytest_plugin")
    records = [f"{name},sha256={digest(data)},{len(data)}" for name, data in files.items()]
    files[f"{info}/RECORD"] = lines(*records, f"{info}/RECORD,,")
    return files


def npm_files(version: str, program: bytes) -> Files:
    """The manifest names no system, since npm would refuse the whole project on any other."""
    folder = BINDINGS / "node"
    manifest = json.loads((folder / "package.json").read_bytes())
    manifest.update(version=version, bin={"mesosmock": LAUNCHER})
    names = ["index.js", "program.js", "runners.js", "types.d.ts", LAUNCHER]
    files = {name: (folder / name).read_bytes() for name in names}
    files["package.json"] = lines(json.dumps(manifest, indent=2))
    if program:
        files["bin/mesosmock"] = program
    return files


def write_zip(path: Path, files: Files) -> None:
    with zipfile.ZipFile(path, "w") as archive:
        for name, data in files.items():
            entry = zipfile.ZipInfo(name)
            entry.external_attr = (stat.S_IFREG | mode_of(name)) << 16
            archive.writestr(entry, data, zipfile.ZIP_DEFLATED, COMPRESSION)


def write_npm(path: Path, files: Files) -> None:
    with (
        gzip.GzipFile(path, "wb", COMPRESSION, mtime=0) as compressed,
        tarfile.open(fileobj=compressed, mode="w") as archive,
    ):
        for name, data in files.items():
            entry = tarfile.TarInfo(f"package/{name}")
            entry.size = len(data)
            entry.mode = mode_of(name)
            entry.mtime = NPM_TIME
            archive.addfile(entry, io.BytesIO(data))


def mode_of(name: str) -> int:
    return 0o755 if name.endswith(("/mesosmock", LAUNCHER)) else 0o644


def digest(data: bytes) -> str:
    return base64.urlsafe_b64encode(hashlib.sha256(data).digest()).decode().rstrip("=")


def lines(*texts: str) -> bytes:
    return "".join(f"{text}\n" for text in texts).encode()


if __name__ == "__main__":
    main()
