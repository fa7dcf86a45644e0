"""An outdated program mesosmock, for OtherSystemTests. It runs until it is asked to stop."""

import json
from http.server import BaseHTTPRequestHandler, HTTPServer

is_running = True


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(200)
        self.send_header("MesosMock-Version", "0.2.0")
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"{}")

    def do_POST(self) -> None:
        global is_running
        is_running = not self.path.endswith("/stop")
        self.do_GET()


server = HTTPServer(("127.0.0.1", 0), Handler)
url = f"http://127.0.0.1:{server.server_port}"
addresses = {"url": url, "control_url": f"{url}/mesosmock/v1"}
print(json.dumps(addresses, separators=(",", ":")), flush=True)
while is_running:
    server.handle_request()
