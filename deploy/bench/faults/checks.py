"""Collects the verdicts of `moot check` processes, and prints results as lines of JSON."""
import json
import subprocess

RESTART = "the actor system starts again"


def report(**fields: object) -> None:
    print(json.dumps(fields), flush=True)


def judge(checks: dict[str, subprocess.Popen[str]]) -> bool:
    """At a signal, `moot check` reads all nodes once more and gives its verdicts."""
    for check in checks.values():
        check.terminate()
    kept = True
    for name, check in checks.items():
        result = json.loads(check.communicate()[0] or "{}")
        met = result.get("operations", 0) > 0 and result["violations"] == result.get("unknown", 0) == 0
        shown = {field: result.get(field, 0) for field in ("operations", "violations", "unknown")} if met else result
        report(check=name, **shown, met=met)
        kept &= met
    return kept
