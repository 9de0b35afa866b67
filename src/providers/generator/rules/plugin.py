"""Client for the two validation calls of version 5 of the Terraform plugin protocol."""

import subprocess
from collections.abc import Iterator
from pathlib import Path

import grpc

MAGIC_COOKIE = "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2"
METHODS = {"resource": "ValidateResourceTypeConfig", "data": "ValidateDataSourceConfig"}
ALLOW_WRITE_ONLY = b"\x10\x01"
SEVERITY_ERROR = 1


class CrashError(Exception):
    """Failure of a call, usually a panic. The provider has been restarted."""


class Provider:
    """Provider process that is never configured."""

    def __init__(self, program: Path, directory: str) -> None:
        self.program, self.directory = program.resolve(), directory
        self.calls = self.crashes = 0
        self.start()

    def start(self) -> None:
        environment = {"HOME": self.directory, "TMPDIR": self.directory, "TF_PLUGIN_MAGIC_COOKIE": MAGIC_COOKIE}
        self.process = subprocess.Popen(
            [self.program], env=environment, cwd=self.directory, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
        )
        assert self.process.stdout
        handshake = self.process.stdout.readline().decode()
        if not handshake.startswith("1|5|unix|"):
            self.process.kill()
            raise SystemExit(f"expected protocol 5 on a Unix socket, found {handshake!r}")
        options = [("grpc.max_receive_message_length", -1), ("grpc.enable_http_proxy", 0)]
        self.channel = grpc.insecure_channel("unix:" + handshake.split("|")[3], options)
        self.methods = {kind: self.channel.unary_unary(f"/tfplugin5.Provider/{name}") for kind, name in METHODS.items()}

    def stop(self) -> None:
        self.channel.close()
        self.process.kill()
        self.process.communicate()

    def validate(self, kind: str, type_name: str, config: bytes) -> list[str]:
        """Returns the errors for a configuration in MessagePack, each as `summary: detail`."""
        request = encode_field(1, type_name.encode()) + encode_field(2, encode_field(1, config))
        if kind == "resource":
            request += encode_field(3, ALLOW_WRITE_ONLY)
        self.calls += 1
        try:
            response = self.methods[kind](request, timeout=600)
        except grpc.RpcError as error:
            # Skipping slow calls would make the result depend on the machine.
            if error.code() == grpc.StatusCode.DEADLINE_EXCEEDED:
                raise SystemExit(f"a call for `{type_name}` timed out") from error
            self.crashes += 1
            self.stop()
            self.start()
            raise CrashError from error
        # The attribute paths of diagnostics are ignored: they end at sets, and the SDK mixes up siblings.
        diagnostics = [dict(decode_fields(diagnostic)) for _, diagnostic in decode_fields(response)]
        return [
            (fields.get(2, b"") + b": " + fields.get(3, b"")).decode(errors="replace")
            for fields in diagnostics
            if fields.get(1) == bytes([SEVERITY_ERROR])
        ]


def encode_field(number: int, payload: bytes) -> bytes:
    """Encodes a length-delimited protobuf field."""
    header, length = [number << 3 | 2], len(payload)
    while length > 0x7F:
        header.append(length & 0x7F | 0x80)
        length >>= 7
    return bytes([*header, length]) + payload


def decode_fields(message: bytes) -> Iterator[tuple[int, bytes]]:
    """Yields the number and bytes of each protobuf field. Supports only varints and length-delimited fields."""
    start = 0
    while start < len(message):
        key, start = decode_varint(message, start)
        length, end = decode_varint(message, start)
        if key & 7 == 2:
            start, end = end, end + length
        yield key >> 3, message[start:end]
        start = end


def decode_varint(message: bytes, start: int) -> tuple[int, int]:
    """Returns the value of a varint and the offset of its end."""
    end = start + 1
    while message[end - 1] & 0x80:
        end += 1
    return sum((byte & 0x7F) << 7 * index for index, byte in enumerate(message[start:end])), end
