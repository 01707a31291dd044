"""Runs the AWS CLI without its start-up, which takes over a second, in each of about a thousand calls.

`serve SOCKET` loads the CLI once, and forks for each call. `call SOCKET ARGS...` passes it the arguments, the
environment and the standard streams, and exits with its status.
"""

import marshal
import os
import socket
import sys


def serve(listener):
    import functools
    import gc
    import signal

    from awscli.clidriver import create_clidriver
    from botocore.loaders import JSONFileLoader

    # Most of the remaining time goes into parsing the services' models.
    JSONFileLoader.load_file = staticmethod(functools.cache(JSONFileLoader().load_file))
    for service in ("ssm", "s3", "dynamodb"):
        create_clidriver().session.create_client(service, "us-east-1", aws_access_key_id="", aws_secret_access_key="")
    gc.freeze()
    gc.disable()
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    listener.listen()
    print("ready", flush=True)
    while True:
        connection, _ = listener.accept()
        if os.fork() == 0:
            message, streams, _, _ = socket.recv_fds(connection, 1 << 20, 3)
            args, environment = marshal.loads(message)
            for number, stream in enumerate(streams):
                os.dup2(stream, number)
            # The CLI has set this variable for itself.
            environment["AWS_DATA_PATH"] = os.environ["AWS_DATA_PATH"]
            os.environ.clear()
            os.environ.update(environment)
            status = create_clidriver().main(args)
            sys.stdout.flush()
            sys.stderr.flush()
            connection.send(bytes([status]))
            os._exit(0)
        connection.close()


mode, path, *arguments = sys.argv[1:]
own = socket.socket(socket.AF_UNIX)
if mode == "serve":
    own.bind(path)
    serve(own)
own.connect(path)
socket.send_fds(own, [marshal.dumps((arguments, dict(os.environ)))], [0, 1, 2])
sys.exit(own.recv(1)[0])
