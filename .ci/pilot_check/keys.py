"""Creates and encodes keys."""

import base64
import pathlib
import subprocess


def openssl(*arguments: str | pathlib.Path, given: bytes = b"") -> bytes:
    return subprocess.run(["openssl", *arguments], input=given, capture_output=True, check=True).stdout


def base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def bech32(prefix: str, key: bytes) -> str:
    """A key of 32 bytes as age writes it (BIP 173)."""
    digits = [(int.from_bytes(key, "big") << 4) >> shift & 31 for shift in range(255, -1, -5)]
    check = 1
    for value in [*(ord(it) >> 5 for it in prefix), 0, *(ord(it) & 31 for it in prefix), *digits, *[0] * 6]:
        top, check = check >> 25, (check & 0x1FFFFFF) << 5 ^ value
        for bit, generator in enumerate([0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3]):
            check ^= generator * (top >> bit & 1)
    digits += [(check ^ 1) >> shift & 31 for shift in range(25, -1, -5)]
    return prefix + "1" + "".join("qpzry9x8gf2tvdw0s3jn54khce6mua7l"[digit] for digit in digits)
