"""Runs the commands of ClientProcess with the Python client."""

import json
import sys

from folkmoot import Folkmoot, FolkmootError


def value(fields):
    return json.dumps(fields["value"], ensure_ascii=False, separators=(",", ":"))


for line in sys.stdin:
    command, *words = line.rstrip("\n").split("\t")
    try:
        if command == "connect":
            urls, keyspace, millis, keys, token, ca = words
            options = dict(token=token, ca=ca or None, timeout=int(millis) / 1000, idempotency_keys=keys == "true")
            store = Folkmoot(urls.split(","), keyspace, **options)
            print("connected")
        elif command == "get":
            found = store.get(words[0], {"consistency": "session"})
            print(value(found.json) if found else "missing")
        elif command == "put":
            headers = {words[2]: words[3]} if len(words) > 2 else {}
            print(store.put(words[0], json.loads(words[1]), headers=headers).status)
        elif command == "delete":
            print("deleted" if store.delete(words[0]) else "missing")
        elif command == "increment":
            print(value(store.increment(words[0]).json))
        elif command == "watch":
            for event in store.watch(words[0], words[1] or None):
                if event.type == "delete":
                    break
                if event.type == "put":
                    print(f"{event.json['key']}={value(event.json)}")
            print("ended")
    except FolkmootError as error:
        print(error.answer.status, error.code, error.outcome)
    except ValueError:
        print("invalid")
