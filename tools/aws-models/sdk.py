"""Reads from a jar of the AWS SDK for Java which operations and members it has."""

import re
import struct
import zipfile
from pathlib import Path

# Bytes after the tag of each kind of constant but text (JVM specification, 4.4).
CONSTANT_BYTES = {3: 4, 4: 4, 5: 8, 6: 8, 7: 2, 8: 2, 9: 4, 10: 4, 11: 4, 12: 4, 15: 3, 16: 2, 17: 4, 18: 4}
MODEL_CLASS = re.compile(r"/model/(\w+);")


def folded(name: str) -> str:
    """What the spellings of one name in the API and in Java have in common."""
    return re.sub("[^a-z0-9]", "", name.lower())


def methods(data: bytes) -> list[tuple[str, str]]:
    """Name and generic signature of each method of a class file."""

    def short(at: int) -> int:
        return data[at] << 8 | data[at + 1]

    texts: dict[int, str] = {}
    at, index, count = 10, 1, short(8)
    while index < count:
        tag = data[at]
        if tag == 1:
            end = at + 3 + short(at + 1)
            texts[index], at = data[at + 3 : end].decode("latin-1"), end
        else:
            at += 1 + CONSTANT_BYTES[tag]
        index += 2 if tag in (5, 6) else 1
    at += 8 + 2 * short(at + 6)
    found: list[tuple[str, str]] = []
    for _ in ("fields", "methods"):
        found, count, at = [], short(at), at + 2
        for _ in range(count):
            _, name, signature, attributes = struct.unpack_from(">4H", data, at)
            at += 8
            for _ in range(attributes):
                kind, length = struct.unpack_from(">HI", data, at)
                if texts[kind] == "Signature":
                    signature = short(at + 6)
                at += 6 + length
            found.append((texts[name], texts[signature]))
    return found


class SdkModule:
    """The jar of one service."""

    def __init__(self, jar: Path) -> None:
        self.jar = zipfile.ZipFile(jar)
        (builder,) = (
            match
            for name in self.jar.namelist()
            if (match := re.fullmatch(r"(.*/services/\w+)/Default(\w+)BaseClientBuilder\.class", name))
        )
        self.folder = builder[1]
        self.client = builder[2] + "Client"

    def methods(self, name: str) -> list[tuple[str, str]]:
        return methods(self.jar.read(f"{self.folder}/{name}.class"))

    def operations(self) -> dict[str, tuple[str, str, str]]:
        """Method, request class and response class, by folded name."""
        return {
            folded(name): (name, classes[0], classes[1])
            for name, signature in self.methods(self.client)
            if len(classes := MODEL_CLASS.findall(signature)) == 2
        }

    def members(self, model_class: str) -> dict[str, tuple[str, str | None]]:
        """Name of each member and the model class that it holds, by folded name."""
        found: dict[str, tuple[str, str | None]] = {}
        for name, signature in self.methods(f"model/{model_class}$Builder"):
            if "RequestOverrideConfiguration" in signature or not signature.endswith(f"/{model_class}$Builder;"):
                continue
            held = MODEL_CLASS.findall(signature)
            if held or folded(name) not in found:
                found[folded(name)] = (name, held[-1] if held else None)
        return found
