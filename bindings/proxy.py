"""proxy.py PID URL [--late] [--pass] [--cut] [--as=MOCK] [ROUTE STATUS BODY]...: for cases.json.

It prints its address, and serves the mock at URL below /b until the process PID ends. Each triple
replaces one answer of a route; the status 0 closes the connection. With --late, the port refuses
connections for a second. With --pass, the mock still gets a request whose answer is replaced. As
nginx does, the proxy answers 502 if the mock refuses the connection. With --cut, a replaced answer
lacks its last byte. --as gives the answers the headers of another mock: see headers_of.
"""

import http.client
import os
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import urlsplit

PREFIX = "/b"

pid, url, *words = sys.argv[1:]
is_late = "--late" in words
passes_all = "--pass" in words
cuts = "--cut" in words
other = next((word.removeprefix("--as=") for word in words if word.startswith("--as=")), None)
words = [word for word in words if not word.startswith("--")]
replacements = list(zip(words[::3], words[1::3], words[2::3]))


def headers_of(headers: list[tuple[str, str]]) -> list[tuple[str, str]]:
    if other is None:
        return headers
    if other == "foreign":
        return []
    rest = [pair for pair in headers if pair[0] != "MesosMock-Version"]
    if other == "unnamed":
        return rest
    return [*rest, ("MesosMock-Version", other)]


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if not self.path.startswith(f"{PREFIX}/mesosmock/v1/"):
            self.send_error(404)
            return

        for replacement in replacements:
            route, status, text = replacement
            if urlsplit(self.path).path.endswith(f"/{route}"):
                replacements.remove(replacement)
                if passes_all:
                    self.ask_mock(body)
                self.answer(int(status), [], text.encode(), is_cut=cuts)
                return

        self.answer(*self.ask_mock(body))

    def do_POST(self) -> None:
        self.do_GET()

    def ask_mock(self, body: bytes) -> tuple[int, list[tuple[str, str]], bytes]:
        mock = http.client.HTTPConnection(urlsplit(url).netloc)
        try:
            mock.request(self.command, self.path.removeprefix(PREFIX), body, dict(self.headers))
            response = mock.getresponse()
        except ConnectionError:
            return 502, [], b"<h1>Bad Gateway"
        headers = [pair for pair in response.getheaders() if pair[0].startswith("MesosMock-")]
        return response.status, headers_of(headers), response.read()

    def answer(
        self, status: int, headers: list[tuple[str, str]], body: bytes, is_cut: bool = False
    ) -> None:
        if status == 0:
            return
        self.send_response(status)
        for name, value in [*headers, ("Content-Length", str(len(body)))]:
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body[:-1] if is_cut else body)


server = ThreadingHTTPServer(("127.0.0.1", 0), Handler, bind_and_activate=False)
server.timeout = 0.2
server.server_bind()
if not is_late:
    server.server_activate()
print(f"http://127.0.0.1:{server.server_port}{PREFIX}", flush=True)

# The proxy ends a moment after the test, so it must not count as a process that the binding left.
os.chdir("/")
if os.fork() != 0:
    sys.exit()

# The caller reads until both outputs are closed.
for output in (1, 2):
    os.dup2(os.open(os.devnull, os.O_WRONLY), output)
if is_late:
    time.sleep(1)
    server.server_activate()
while os.path.exists(f"/proc/{pid}"):
    server.handle_request()
