"""Installs a pinned Ansible into the tools cache, and runs playbooks with the fastest settings that its manual advises."""

import os
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path

from tools_cache import cached

PINS = Path(__file__).with_name("requirements.txt")

CONFIGURATION = """\
[defaults]
forks = {forks}
gathering = explicit
interpreter_python = {python}

[connection]
pipelining = true
"""


def install(folder: Path) -> None:
    """Makes a virtual environment with Ansible, kubernetes.core and its client."""
    python = folder / "bin" / "python"
    subprocess.run([sys.executable, "-m", "venv", "--clear", folder], check=True)
    options = ["--quiet", "--disable-pip-version-check", "--no-compile"]
    options += ["--no-deps", "--require-hashes"]
    subprocess.run([python, "-m", "pip", "install", *options, "-r", PINS], check=True)
    # Compiling the other collections would take minutes.
    unused = "/ansible_test/|/ansible_collections/(?!kubernetes/core/plugins/)"
    subprocess.run([python, "-m", "compileall", "-q", "-x", unused, folder / "lib"], check=True)


class Ansible:
    """An Ansible that keeps its settings and its state in one folder. Without an inventory, it knows only localhost."""

    def __init__(self, folder: Path, forks: int = 5, variables: Mapping[str, str] | None = None) -> None:
        """`variables` are added to the environment, such as KUBECONFIG or further settings of Ansible."""
        self.programs = cached("ansible", [PINS], install) / "bin"
        folder.mkdir(parents=True, exist_ok=True)
        configuration = folder / "ansible.cfg"
        configuration.write_text(CONFIGURATION.format(forks=forks, python=self.programs / "python"))
        self.environment = {
            "PATH": f"{self.programs}{os.pathsep}{os.environ['PATH']}",
            "HOME": str(folder),
            "LC_ALL": "C.UTF-8",
            "ANSIBLE_CONFIG": str(configuration),
            **(variables or {}),
        }

    def command(self, playbook: Path, *arguments: str) -> list[str]:
        """The command line, for a caller that starts the process itself, with `environment`."""
        return [str(self.programs / "ansible-playbook"), str(playbook), *arguments]

    def start(self, playbook: Path, *arguments: str, stdin: int = subprocess.DEVNULL) -> subprocess.Popen[str]:
        """Starts a playbook in a session of its own. The module `pause` asks only if `stdin` is its controlling terminal."""
        return subprocess.Popen(
            self.command(playbook, *arguments),
            env=self.environment,
            stdin=stdin,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            start_new_session=True,
        )

    def run(self, playbook: Path, *arguments: str) -> str:
        """Runs a playbook to its end and returns what it printed. It must succeed."""
        process = self.start(playbook, *arguments)
        output, _ = process.communicate()
        if process.returncode != 0:
            raise RuntimeError(f"{playbook.name} ended with code {process.returncode}:\n{output}")
        return output
