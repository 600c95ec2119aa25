"""The pytest plugin of ops/test/s3-tests: compares the outcomes with the list of passing tests, and replaces the
suite's clean-up. The tests themselves are unchanged."""
import contextlib
import functools
import pathlib

import botocore.exceptions
import pytest
import s3tests.functional as suite

PASSING = pathlib.Path(__file__).with_name("s3-tests-passing.txt")
REPORT = pathlib.Path(__file__).parents[3] / "target/s3-tests.tsv"

outcomes = {}  # a test's name -> its outcome and the first line of its failure
deselected = set()


@functools.cache
def clients():
    return suite.get_client(), suite.get_alt_client(), suite.get_tenant_client()


def choose_new_prefix():
    """Gives each test its own bucket names, so that a bucket that could not be deleted disturbs no later test."""
    suite.prefix = suite.choose_bucket_prefix("test-{random}-")


def delete_buckets():
    """Deletes the test's buckets if it can. The suite would wait for object locks to end, and fail the test."""
    for client in clients():
        for bucket in suite.get_buckets_list(client):
            with contextlib.suppress(botocore.exceptions.ClientError):
                for versions in suite.list_versions(client, bucket, 1000):
                    client.delete_objects(Bucket=bucket, Delete={"Objects": versions, "Quiet": True},
                                          BypassGovernanceRetention=True)
                client.delete_bucket(Bucket=bucket)


suite.setup, suite.teardown = choose_new_prefix, delete_buckets


def name_of(test):
    return test.nodeid.removeprefix("s3tests/functional/")


def pytest_addoption(parser):
    parser.addoption("--add-passing", action="store_true", help="add the tests that newly pass to " + PASSING.name)


def pytest_deselected(items):
    deselected.update(map(name_of, items))


def pytest_runtest_logreport(report):
    if report.failed:
        crash = getattr(report.longrepr, "reprcrash", None)
        outcomes[name_of(report)] = "failed", (crash.message if crash else report.longreprtext).partition("\n")[0]
    elif report.skipped or report.when == "call":
        outcomes[name_of(report)] = report.outcome, ""


@pytest.hookimpl(wrapper=True, tryfirst=True)  # prints after pytest's own summary
def pytest_sessionfinish(session, exitstatus):
    yield
    if exitstatus not in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED):
        return
    listed = set(PASSING.read_text().splitlines())
    passed = {name for name, (outcome, _) in outcomes.items() if outcome == "passed"}
    broken = listed - passed - deselected
    REPORT.write_text("".join(f"{name}\t{outcome}\t{why}\n" for name, (outcome, why) in outcomes.items()))
    for name in sorted(passed - listed):
        print("newly passes:", name)
    for name in sorted(broken):
        print("NO LONGER PASSES:", name, *outcomes.get(name, ["was not run"]))
    print(f"{len(passed)} of {len(outcomes)} tests pass; {len(passed - listed)} newly, {len(broken)} no longer")
    if session.config.getoption("--add-passing"):
        PASSING.write_text("".join(name + "\n" for name in sorted(listed | passed)))
    session.exitstatus = pytest.ExitCode.TESTS_FAILED if broken else pytest.ExitCode.OK
