"""Serves a folder as a bucket of S3, over HTTPS on the loopback address. It can leave one upload unread, and
delay its answers."""
import os
import socket
import ssl
import threading
import time
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit

BUCKET = "archive"
# A smaller upload would fit into the buffers of the sockets, so that its writer would not block.
LEAST_STALLED_BYTES = 3 << 20


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: "StallingStore"

    def log_message(self, *_: Any) -> None:
        pass

    def file(self) -> Path:
        return self.server.folder / urlsplit(self.path).path.removeprefix(f"/{BUCKET}").lstrip("/")

    def answer(self, status: int, body: bytes = b"") -> None:
        time.sleep(self.server.delay_seconds)
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def answer_list(self, listed: str) -> None:
        self.answer(200, f"<ListBucketResult><IsTruncated>false</IsTruncated>{listed}</ListBucketResult>".encode())

    def do_PUT(self) -> None:
        size = int(self.headers["Content-Length"])
        if size >= LEAST_STALLED_BYTES and self.server.stalls.acquire(blocking=False):
            self.server.has_stalled.set()
            self.server.is_closed.wait()
            self.close_connection = True
            return
        part = self.server.folder / f"{threading.get_ident()}.part"
        part.write_bytes(self.rfile.read(size))
        self.file().parent.mkdir(parents=True, exist_ok=True)
        part.rename(self.file())
        self.answer(200)

    def do_DELETE(self) -> None:
        self.file().unlink(missing_ok=True)
        self.answer(204)

    def do_GET(self) -> None:
        query = parse_qs(urlsplit(self.path).query)
        if "delimiter" in query:
            listed = "".join(f"<CommonPrefixes><Prefix>{each.name}/</Prefix></CommonPrefixes>"
                             for each in self.server.folder.iterdir() if each.is_dir())
            self.answer_list(listed)
        elif prefix := query.get("prefix"):
            listed = "".join(self.describe(file) for file in sorted(self.server.folder.glob(f"{prefix[0]}*")))
            self.answer_list(listed)
        elif self.file().is_file():
            self.answer(200, self.file().read_bytes())
        else:
            self.answer(404, b"<Error><Code>NoSuchKey</Code></Error>")

    def describe(self, file: Path) -> str:
        modified = datetime.fromtimestamp(file.stat().st_mtime, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
        return (f"<Contents><Key>{file.relative_to(self.server.folder)}</Key><Size>{file.stat().st_size}</Size>"
                f"<LastModified>{modified}</LastModified></Contents>")


class StallingStore(ThreadingHTTPServer):
    request_queue_size = 128
    delay_seconds = 0.0

    def __init__(self, folder: Path, certificates: Path) -> None:
        """`moot certs` has written the certificates."""
        super().__init__(("127.0.0.1", 0), Handler)
        self.folder, self.certificates = folder, certificates
        self.stalls, self.has_stalled, self.is_closed = threading.Semaphore(0), threading.Event(), threading.Event()
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificates / "tls.crt", certificates / "tls.key")
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 64 << 10)
        self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def variables(self) -> dict[str, str]:
        """Makes a node ask this store, and nobody else."""
        url = f"https://127.0.0.1:{self.server_port}"
        return {"ARCHIVE": f"s3://{BUCKET}", "AWS_ENDPOINT_URL": url, "AWS_ENDPOINT_URL_S3": url,
                "AWS_CA_BUNDLE": str(self.certificates / "ca.crt"), "AWS_REGION": "us-east-1",
                "AWS_ACCESS_KEY_ID": "bench", "AWS_SECRET_ACCESS_KEY": "bench", "AWS_EC2_METADATA_DISABLED": "true",
                "AWS_CONFIG_FILE": os.devnull, "AWS_SHARED_CREDENTIALS_FILE": os.devnull, "NO_PROXY": "127.0.0.1"}

    def close(self) -> None:
        self.is_closed.set()
        self.shutdown()
        self.server_close()
