"""Client for validation and planning with version 5 of the Terraform plugin protocol."""

import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

import grpc

MAGIC_COOKIE = "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2"
METHODS = {"resource": "ValidateResourceTypeConfig", "data": "ValidateDataSourceConfig"}
ALLOW_WRITE_ONLY = b"\x10\x01"
SEVERITY_ERROR = 1

# Names of the blocks and the attribute on the way to a value, without indexes and keys.
AttributePath = tuple[str, ...]


class Diagnostic(NamedTuple):
    is_error: bool
    message: str
    path: AttributePath


class ProtocolError(SystemExit):
    """Handshake of a provider that only supports protocol 6."""


class ResponseError(Exception):
    """Error that the provider reports instead of a state."""


class CrashError(Exception):
    """Failure of a call, usually a panic. The provider has been restarted."""


class Provider:
    """Provider process that is never configured."""

    def __init__(self, program: Path, directory: str, launcher: Sequence[str] = ()) -> None:
        self.command, self.directory = [*launcher, str(program.resolve())], directory
        self.calls = self.crashes = 0
        self.start()

    def start(self) -> None:
        environment = {"HOME": self.directory, "TMPDIR": self.directory, "TF_PLUGIN_MAGIC_COOKIE": MAGIC_COOKIE}
        # Calls come one at a time, and collecting garbage less often saves a fifth of the time.
        environment |= {"GOMAXPROCS": "1", "GOGC": "800"}
        self.process = subprocess.Popen(
            self.command, env=environment, cwd=self.directory, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
        )
        assert self.process.stdout
        handshake = self.process.stdout.readline().decode()
        if not handshake.startswith("1|5|unix|"):
            self.process.kill()
            error = ProtocolError if handshake.startswith("1|6|") else SystemExit
            raise error(f"expected protocol 5 on a Unix socket, found {handshake!r}")
        options = [("grpc.max_receive_message_length", -1), ("grpc.enable_http_proxy", 0)]
        self.channel = grpc.insecure_channel("unix:" + handshake.split("|")[3], options)

    def stop(self) -> None:
        self.channel.close()
        self.process.kill()
        self.process.communicate()

    def validate(self, kind: str, type_name: str, config: bytes) -> list[str]:
        """Returns the errors for a configuration in MessagePack, each as `summary: detail`."""
        # The attribute paths of diagnostics are ignored: they end at sets, and the SDK mixes up siblings.
        return [diagnostic.message for diagnostic in self.diagnose(kind, type_name, config) if diagnostic.is_error]

    def diagnose(self, kind: str, type_name: str, config: bytes) -> list[Diagnostic]:
        """Returns the errors and warnings for a configuration in MessagePack."""
        if kind == "provider":
            return decode_diagnostics(self.call("PrepareProviderConfig", type_name, encode_value(1, config)), 2)

        request = encode_field(1, type_name.encode()) + encode_value(2, config)
        if kind == "resource":
            request += encode_field(3, ALLOW_WRITE_ONLY)
        return decode_diagnostics(self.call(METHODS[kind], type_name, request), 1)

    def plan(self, type_name: str, state: bytes, config: bytes) -> tuple[bytes, list[AttributePath]]:
        """Returns the planned state and the paths that require a replacement. All values are in MessagePack."""
        # The configuration is also the proposed state. Terraform would add the computed values of `state` to that.
        values = encode_value(2, state) + encode_value(3, config) + encode_value(4, config)
        response = self.call("PlanResourceChange", type_name, encode_field(1, type_name.encode()) + values)
        return decode_state(response, 4), [decode_path(path) for path in select_fields(response, 2)]

    def upgrade(self, type_name: str, schema_version: int, state: bytes) -> bytes:
        """Converts a state in JSON to the current schema, and returns it in MessagePack."""
        request = encode_field(1, type_name.encode()) + bytes([2 << 3, schema_version]) + encode_value(3, state)
        return decode_state(self.call("UpgradeResourceState", type_name, request), 2)

    def call(self, method: str, type_name: str, request: bytes) -> bytes:
        self.calls += 1
        try:
            return bytes(self.channel.unary_unary(f"/tfplugin5.Provider/{method}")(request, timeout=600))
        except grpc.RpcError as error:
            # Skipping slow calls would make the result depend on the machine.
            if error.code() == grpc.StatusCode.DEADLINE_EXCEEDED:
                raise SystemExit(f"a call for `{type_name}` timed out") from error
            self.crashes += 1
            self.stop()
            self.start()
            raise CrashError from error


def decode_state(response: bytes, diagnostics_number: int) -> bytes:
    for diagnostic in decode_diagnostics(response, diagnostics_number):
        if diagnostic.is_error:
            raise ResponseError(diagnostic.message)

    (state,) = select_fields(response, 1)
    return select_fields(state, 1)[0]


def decode_diagnostics(response: bytes, number: int) -> list[Diagnostic]:
    diagnostics = [dict(decode_fields(diagnostic)) for diagnostic in select_fields(response, number)]
    return [
        Diagnostic(
            fields.get(1) == bytes([SEVERITY_ERROR]),
            (fields.get(2, b"") + b": " + fields.get(3, b"")).decode(errors="replace"),
            decode_path(fields.get(4, b"")),
        )
        for fields in diagnostics
    ]


def decode_path(path: bytes) -> AttributePath:
    return tuple(name.decode() for step in select_fields(path, 1) for name in select_fields(step, 1))


def select_fields(message: bytes, number: int) -> list[bytes]:
    return [payload for key, payload in decode_fields(message) if key == number]


def encode_value(number: int, value: bytes) -> bytes:
    """Encodes a field with a `DynamicValue` in MessagePack or a `RawState` in JSON."""
    return encode_field(number, encode_field(1, value))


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
