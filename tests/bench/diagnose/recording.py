"""Turns one case of Cloud-OpsBench (kubectl describe text, manifests, logs) into Kubernetes objects.

It never reads the ground truth. What describe shows is taken from describe, and what it omits (affinity, DNS settings,
pull secrets, security contexts, the spec of a pending claim) from the case's manifests. These are rebuilt as the kubelet
and scheduler would write them: the message of a waiting container and of PodScheduled (from events), EndpointSlices (from
Endpoints), and the time at which a pod became Ready. The data has no managedFields and no other namespace.
All times are shifted so that the moment of recording is `now`.
"""

import datetime as D
import json
import re
from pathlib import Path
from typing import Any

import yaml

CST = D.timezone(D.timedelta(hours=8))
NONE = ("", "<none>", "<unset>", "<nil>")


def read(case: Path, file: str) -> Any:
    path = case / file
    return json.loads(path.read_text(encoding="utf-8")) if path.exists() else None


def depth(line: str) -> int:
    return len(line) - len(line.lstrip(" "))


def matched(pattern: str, text: str) -> re.Match[str]:
    """For text whose shape kubectl guarantees."""
    match = re.search(pattern, text, re.M)
    if match is None:
        raise ValueError(f"{text!r} does not match {pattern}")
    return match


class Block:
    """A `Key: value` line with the lines that are indented below it."""

    def __init__(self, lines: list[str], value: str = "") -> None:
        self.value, self.lines = value, lines
        self.items: list[tuple[str, str, list[str]]] = []
        i = 0
        while i < len(lines):
            if not lines[i].strip():
                i += 1
                continue
            j = i + 1
            while j < len(lines) and (not lines[j].strip() or depth(lines[j]) > depth(lines[i])):
                j += 1
            m = re.match(r"\s*(.*?):(?:\s+(.*))?$", lines[i])
            if m:
                self.items.append((m[1], (m[2] or "").strip(), lines[i + 1 : j]))
            i = j

    def all(self) -> list[tuple[str, Block]]:
        return [(k, Block(below, v)) for k, v, below in self.items]

    def __getitem__(self, key: str) -> Block:
        return next((Block(b, v) for k, v, b in self.items if k == key), Block([]))

    def text(self, key: str) -> str:
        v = self[key].value
        return "" if v in NONE else v

    def rows(self) -> list[str]:
        return [x.strip() for x in [self.value] + self.lines if x.strip() not in NONE]

    def pairs(self) -> dict[str, str]:
        return {k: b.value for k, b in self.all()}

    def labels(self) -> dict[str, str]:
        return dict(x.split("=", 1) for x in self.rows() if "=" in x)


def seconds(age: str) -> int:
    return sum(int(n) * dict(s=1, m=60, h=3600, d=86400, y=31536000)[u] for n, u in re.findall(r"(\d+)([smhdy])", age))


def number(x: str) -> int | str:
    return int(x) if x.isdigit() else x


def selector(x: str) -> dict[str, str]:
    return dict(p.split("=", 1) for p in x.split(",") if "=" in p)


def modes(x: str) -> list[str]:
    return [
        dict(RWO="ReadWriteOnce", ROX="ReadOnlyMany", RWX="ReadWriteMany", RWOP="ReadWriteOncePod")[m]
        for m in x.split(",")
        if m
    ]


def full(d: dict[str, Any]) -> dict[str, Any]:
    return {k: v for k, v in d.items() if v not in ("", None, [], {})}


class Case:
    def __init__(self, case: Path, now: D.datetime) -> None:
        self.states, self.tools = read(case, "raw_data/k8s_states.json"), read(case, "tool_cache.json")
        self.raw_logs = read(case, "raw_data/logs.json") or {}
        self.ns = case.parent.parent.name.replace("trainticket", "train-ticket")
        self.at = D.datetime.fromisoformat(self.tools["collection_timestamp"]).replace(tzinfo=CST)
        self.objects: list[dict[str, Any]] = []
        self.logs: dict[tuple[str, str, bool], list[str]] = {}
        self.manifests: dict[tuple[str, str], dict[str, Any]] = {}
        self.last: list[dict[str, Any]] = []
        self.ages: dict[str, int] = {}
        for key, text in self.tools.items():
            if key.startswith("GetAppYAML") and isinstance(text, str):
                try:
                    for doc in yaml.load_all(text, yaml.CSafeLoader):
                        if isinstance(doc, dict) and "kind" in doc:
                            self.manifests[doc["kind"], doc["metadata"]["name"]] = doc
                except yaml.YAMLError:
                    continue  # The tool answered with a sentence, since it has no such manifest.
        # Ages count from the moment of the describe, which the start time and the event Scheduled give away.
        pods = self.described("pods")
        guesses = sorted(
            self.parse(b.text("Start Time")) + D.timedelta(seconds=seconds(m[1]))
            for b, t in pods
            if b.text("Start Time") and (m := re.search(r"Scheduled\s+(\d+s|\dm\d+s)\s", t))
        )
        self.clock = guesses[len(guesses) // 2] if guesses else self.at
        self.shift = now - self.clock
        self.add("Namespace", None, name=self.ns, cluster=True).update(status=dict(phase="Active"))
        for plural in (
            "nodes",
            "deployments",
            "replicasets",
            "statefulsets",
            "pods",
            "services",
            "endpoints",
            "configmaps",
            "secrets",
            "serviceaccounts",
            "persistentvolumeclaims",
            "persistentvolumes",
            "storageclasses",
            "resourcequota",
        ):
            self.ages = self.table(plural)
            for block, described in self.described(plural):
                getattr(self, plural)(block, described)

    def described(self, plural: str) -> list[tuple[Block, str]]:
        return [
            (Block(t.split("\n")), t)
            for k, t in self.states.items()
            if k.startswith(f"kubectl describe {plural} ") and t.startswith("Name:")
        ]

    def table(self, plural: str) -> dict[str, int]:
        lines = self.states.get(f"kubectl get {plural} -n {self.ns}", "").split("\n")
        at = lines[0].find("AGE", lines[0].find("STORAGECLASS") + 12 if "STORAGECLASS" in lines[0] else 0)
        return {row.split()[0]: seconds(row[at:].split()[0]) for row in lines[1:] if at > 0 and row[at:].split()}

    def parse(self, text: str) -> D.datetime:
        return D.datetime.strptime(text, "%a, %d %b %Y %H:%M:%S %z")

    def iso(self, t: D.datetime) -> str:
        return (t + self.shift).astimezone(D.UTC).strftime("%Y-%m-%dT%H:%M:%SZ")

    def time(self, text: str) -> str | None:
        return self.iso(self.parse(text)) if text and "0001" not in text and "1970" not in text else None

    def ago(self, s: int) -> str:
        return self.iso(self.clock - D.timedelta(seconds=s))

    def find(self, kind: str, name: str) -> dict[str, Any] | None:
        return next((o for o in self.objects if o["kind"] == kind and o["metadata"]["name"] == name), None)

    def add(self, kind: str, b: Block | None, name: str = "", cluster: bool = False) -> dict[str, Any]:
        name = name or (b.text("Name") if b else "")
        meta: dict[str, Any] = dict(name=name, uid=f"{kind}-{name}", resourceVersion="1", creationTimestamp=self.ago(86400))
        if not cluster:
            meta["namespace"] = self.ns
        api = (
            "apps/v1"
            if kind in ("Deployment", "ReplicaSet", "StatefulSet")
            else dict(EndpointSlice="discovery.k8s.io/v1", StorageClass="storage.k8s.io/v1").get(kind, "v1")
        )
        o: dict[str, Any] = dict(apiVersion=api, kind=kind, metadata=meta)
        self.objects.append(o)
        self.last = []
        if b is None:
            return o
        meta.update(
            full(
                dict(
                    labels=b["Labels"].labels(),
                    annotations=self.annotations(b),
                    creationTimestamp=self.time(b.text("CreationTimestamp"))
                    or (self.ago(self.ages[name]) if name in self.ages else None),
                )
            )
        )
        if b.text("Controlled By"):
            k, n = b.text("Controlled By").split("/")
            meta["ownerReferences"] = [dict(apiVersion="apps/v1", kind=k, name=n, uid=f"{k}-{n}", controller=True)]
        events: list[dict[str, Any]] = []
        for row in b["Events"].lines[2:]:
            m = re.match(r"\s+(Normal|Warning)\s+(\S+)\s+(\S+)(?: \(x(\d+) over (\S+)\))?\s+(\S+)\s+(.*)", row)
            if m:
                events.append(
                    dict(
                        apiVersion="v1",
                        kind="Event",
                        type=m[1],
                        reason=m[2],
                        message=m[7],
                        count=int(m[4] or 1),
                        lastTimestamp=self.ago(seconds(m[3])),
                        firstTimestamp=self.ago(seconds(m[5] or m[3])),
                        source=dict(component=m[6]),
                        involvedObject=full(dict(kind=kind, name=name, namespace=meta.get("namespace"), uid=meta["uid"])),
                        metadata=dict(
                            name=f"{name}.{kind.lower()}{len(events):03}",
                            namespace="default" if cluster else self.ns,
                            creationTimestamp=self.ago(seconds(m[5] or m[3])),
                        ),
                    )
                )
            elif events and row.strip():
                events[-1]["message"] += "\n" + row.strip()
        self.objects += events
        self.last = sorted(events, key=lambda e: e["lastTimestamp"])
        return o

    def annotations(self, b: Block) -> dict[str, str]:
        return dict((m[1], m[2]) for x in b["Annotations"].rows() if (m := re.match(r"([\w./-]+): (.*)", x)))

    def probe(self, text: str) -> dict[str, Any] | None:
        m = re.match(r"(\S+) (.*?)\s+delay=(\d+)s timeout=(\d+)s period=(\d+)s #success=(\d+) #failure=(\d+)", text, re.S)
        if not m:
            return None
        p: dict[str, Any] = dict(
            zip(
                ("initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold"),
                map(int, m.groups()[2:]),
            )
        )
        if m[1] == "http-get":
            u = matched(r"^(\w+)://[^:]*:([\w-]+)(.*)", m[2])
            p["httpGet"] = dict(scheme=u[1].upper(), port=number(u[2]), path=u[3] or "/")
        elif m[1] == "exec":
            p["exec"] = dict(command=m[2][1:-1].split(" ", 2))
        else:
            p["grpc" if m[1] == "grpc" else "tcpSocket"] = dict(port=number(m[2].split(":")[1].split()[0]))
        return p

    def container(self, name: str, b: Block, written: dict[str, Any]) -> dict[str, Any]:
        c = {k: v for k, v in written.items() if k in ("securityContext", "imagePullPolicy", "restartPolicy")}
        names = {p.get("containerPort"): p.get("name") for p in written.get("ports", [])}
        env: list[dict[str, Any]] = []
        for k, block in b["Environment"].all():
            v = "\n".join([block.value] + [x.strip() for x in block.lines]).strip()
            if m := re.match(r"<set to the key '(.*?)' (in secret|of config map) '(.*?)'>\s+Optional: (\w+)", v):
                env.append(
                    dict(
                        name=k,
                        valueFrom={
                            "secretKeyRef" if "secret" in m[2] else "configMapKeyRef": dict(
                                name=m[3], key=m[1], optional=m[4] == "true"
                            )
                        },
                    )
                )
            elif m := re.search(r"\(v1:(.*)\)$", v):
                env.append(dict(name=k, valueFrom=dict(fieldRef=dict(fieldPath=m[1]))))
            else:
                env.append(dict(name=k, value=v))
        c.update(
            full(
                dict(
                    name=name,
                    image=b.text("Image"),
                    command=written.get("command") or b["Command"].rows(),
                    args=written.get("args") or b["Args"].rows(),
                    env=env,
                    ports=[
                        full(dict(containerPort=int(p), protocol=t, name=names.get(int(p))))
                        for p, t in re.findall(r"(\d+)/(\w+)", b.text("Port") or b.text("Ports"))
                    ],
                    resources=full(dict(limits=b["Limits"].pairs(), requests=b["Requests"].pairs())),
                    envFrom=[
                        {
                            "secretRef" if r.split()[1] == "Secret" else "configMapRef": dict(
                                name=r.split()[0], optional=r.endswith("true")
                            )
                        }
                        for r in b["Environment Variables from"].rows()
                    ],
                    volumeMounts=[
                        dict(mountPath=m[1], name=m[2], readOnly=m[3] == "ro")
                        for r in b["Mounts"].rows()
                        if (m := re.match(r"(\S+) from (\S+) \((r[ow])", r))
                    ],
                    **{k.lower() + "Probe": self.probe(" ".join(b[k].rows())) for k in ("Liveness", "Readiness", "Startup")},
                )
            )
        )
        return c

    def spec(self, b: Block, owner: str) -> dict[str, Any]:
        written = self.manifests.get(("Deployment", owner), {}).get("spec", {}).get("template", {}).get("spec", {})
        s: dict[str, Any] = dict(dnsPolicy="ClusterFirst", schedulerName="default-scheduler", restartPolicy="Always")
        s.update(
            {
                k: v
                for k, v in written.items()
                if k not in ("containers", "initContainers", "volumes", "nodeSelector", "tolerations", "serviceAccountName")
            }
        )
        for title, key in (("Init Containers", "initContainers"), ("Containers", "containers")):
            s[key] = [
                self.container(n, c, next((w for w in written.get(key, []) if w["name"] == n), {}))
                for n, c in b[title].all()
            ]
        s["volumes"] = []
        for n, v in b["Volumes"].all():
            source: dict[str, Any] = dict(
                PersistentVolumeClaim=dict(persistentVolumeClaim=dict(claimName=v.text("ClaimName"))),
                Secret=dict(secret=dict(secretName=v.text("SecretName"), optional=v.text("Optional") == "true")),
                ConfigMap=dict(configMap=dict(name=v.text("Name"), optional=v.text("Optional") == "true")),
                HostPath=dict(hostPath=dict(path=v.text("Path"))),
                Projected=dict(projected=dict(sources=[dict(serviceAccountToken=dict(path="token"))])),
            )
            s["volumes"].append(dict(name=n, **source.get(v.text("Type").split(" ")[0], dict(emptyDir={}))))
        s["tolerations"] = [
            full(dict(key=m[1], value=m[2], effect=m[3], operator="Exists" if "op=Exists" in r else "Equal"))
            for r in b["Tolerations"].rows()
            if (m := re.match(r"(?:(?!op=)([^=: ]+))?(?:=([^: ]*))?(?::(\w+))?", r))
        ]
        s.update(nodeSelector=b["Node-Selectors"].labels(), serviceAccountName=b.text("Service Account"))
        return full(s)

    def template(self, b: Block, owner: str) -> dict[str, Any]:
        t = b["Pod Template"]
        return dict(
            metadata=full(dict(labels=t["Labels"].labels(), annotations=self.annotations(t))), spec=self.spec(t, owner)
        )

    def deployments(self, b: Block, _: str) -> None:
        o = self.add("Deployment", b)
        want, updated, total, available = map(int, re.findall(r"\d+", b.text("Replicas"))[:4])
        roll = re.findall(r"(\S+) max", b.text("RollingUpdateStrategy"))
        o["spec"] = dict(
            replicas=want,
            selector=dict(matchLabels=selector(b.text("Selector"))),
            template=self.template(b, b.text("Name")),
            progressDeadlineSeconds=600,
            strategy=full(
                dict(type=b.text("StrategyType"), rollingUpdate=dict(zip(("maxUnavailable", "maxSurge"), map(number, roll))))
            ),
        )
        t = self.last[-1]["lastTimestamp"] if self.last else o["metadata"]["creationTimestamp"]
        o["metadata"]["generation"] = 1
        o["status"] = dict(
            observedGeneration=1,
            replicas=total,
            updatedReplicas=updated,
            availableReplicas=available,
            readyReplicas=available,
            conditions=[
                dict(zip(("type", "status", "reason"), r.split()), lastTransitionTime=t, lastUpdateTime=t)
                for r in b["Conditions"].rows()[2:]
            ],
        )

    def replicasets(self, b: Block, _: str) -> None:
        o = self.add("ReplicaSet", b)
        owner = b.text("Controlled By").split("/")[-1]
        current, want = map(int, re.findall(r"\d+", b.text("Replicas")))
        row = next(
            (
                row.split()
                for row in self.states[f"kubectl get replicasets -n {self.ns}"].split("\n")
                if row.startswith(b.text("Name") + " ")
            ),
            ["0"] * 4,
        )
        o["spec"] = dict(
            replicas=want, selector=dict(matchLabels=selector(b.text("Selector"))), template=self.template(b, owner)
        )
        refused = [e for e in self.last if e["reason"] == "FailedCreate"]
        conditions = [
            dict(
                zip(("type", "status", "reason"), r.split()),
                message=refused[-1]["message"].removeprefix("Error creating: "),
                lastTransitionTime=refused[0]["firstTimestamp"],
            )
            for r in b["Conditions"].rows()[2:]
            if refused
        ]
        o["status"] = dict(replicas=current, readyReplicas=int(row[3]), availableReplicas=int(row[3]), conditions=conditions)
        for c in (self.find("Deployment", owner) or {}).get("status", {}).get("conditions", []):
            if c["type"] == "ReplicaFailure" and conditions:
                c["message"] = conditions[0]["message"]

    def statefulsets(self, b: Block, _: str) -> None:
        o = self.add("StatefulSet", b)
        want, total = map(int, re.findall(r"\d+", b.text("Replicas")))
        ready = int(matched(rf"^{b.text('Name')}\s+(\d+)/", self.states[f"kubectl get statefulsets -n {self.ns}"])[1])
        o["spec"] = dict(
            replicas=want, selector=dict(matchLabels=selector(b.text("Selector"))), template=self.template(b, "")
        )
        o["status"] = dict(replicas=total, readyReplicas=ready, availableReplicas=ready, updatedReplicas=total)

    def state(self, b: Block) -> dict[str, Any]:
        if b.value == "Running":
            return dict(running=dict(startedAt=self.time(b.text("Started"))))
        if b.value == "Terminated":
            return dict(
                terminated=full(
                    dict(
                        reason=b.text("Reason"),
                        message=" ".join(b["Message"].rows()),
                        exitCode=int(b.text("Exit Code")),
                        startedAt=self.time(b.text("Started")),
                        finishedAt=self.time(b.text("Finished")),
                    )
                )
            )
        if b.value != "Waiting":
            return {}
        reason = b.text("Reason")
        word = dict(
            ErrImagePull="Failed to pull image", ImagePullBackOff="Back-off pulling", CrashLoopBackOff="Back-off restarting"
        ).get(reason, "Error: " if "Error" in reason else None)
        said = [e["message"] for e in self.last if word and e["message"].startswith(word)]
        return dict(
            waiting=full(
                dict(reason=reason, message=re.sub(r'^(Error|Failed to pull image ".*?"): ', "", said[-1]) if said else "")
            )
        )

    def pods(self, b: Block, _: str) -> None:
        o = self.add("Pod", b)
        name, meta = b.text("Name"), o["metadata"]
        owner = (
            re.sub(r"-[^-]+$", "", b.text("Controlled By").split("/")[-1])
            if "ReplicaSet" in b.text("Controlled By")
            else b.text("Controlled By").split("/")[-1]
        )
        o["spec"] = self.spec(b, owner)
        if b.text("Node"):
            o["spec"]["nodeName"] = b.text("Node").split("/")[0]
        started = self.time(b.text("Start Time"))
        meta["creationTimestamp"] = min(meta["creationTimestamp"], started or "9")
        phase = b.text("Status").split(" ")[0]
        if phase == "Terminating":
            meta["deletionTimestamp"], phase = self.ago(1), "Running"
        s = o["status"] = full(
            dict(phase=phase, podIP=b.text("IP"), startTime=started, reason=b.text("Reason"), message=b.text("Message"))
        )
        since = meta["creationTimestamp"]
        for title, key, specs in (
            ("Init Containers", "initContainerStatuses", "initContainers"),
            ("Containers", "containerStatuses", "containers"),
        ):
            for (n, c), spec in zip(b[title].all(), o["spec"].get(specs, [])):
                if not c.text("State"):
                    continue
                s.setdefault(key, []).append(
                    dict(
                        name=n,
                        image=c.text("Image"),
                        ready=c.text("Ready") == "True",
                        started=c.text("State") == "Running",
                        restartCount=int(c.text("Restart Count") or 0),
                        state=self.state(c["State"]),
                        lastState=self.state(c["Last State"]),
                    )
                )
                if c.text("State") == "Running":
                    p = spec.get("readinessProbe", {}) if c.text("Ready") == "True" else {}
                    since = max(
                        since,
                        self.iso(
                            self.parse(c["State"].text("Started"))
                            + D.timedelta(seconds=p.get("initialDelaySeconds", 0) + p.get("periodSeconds", 0))
                        ),
                    )
        slices = [t for k, t in self.states.items() if k.startswith(f"kubectl describe endpoints {owner} ")]
        if (
            slices
            and (m := re.search(r"trigger-time: (\S+)", slices[0]))
            and f" Addresses:          {b.text('IP')}\n" in slices[0]
        ):
            since = max(since, self.iso(D.datetime.fromisoformat(m[1].replace("Z", "+00:00"))))
        s["conditions"] = []
        for r in b["Conditions"].rows()[1:]:
            kind, status = r.split()
            condition = dict(
                type=kind,
                status=status,
                lastTransitionTime=min(since, self.ago(0))
                if "Ready" in kind and status == "True"
                else meta["creationTimestamp"],
            )
            if kind == "PodScheduled" and status == "False":
                said = [e["message"] for e in self.last if e["reason"] == "FailedScheduling"]
                condition.update(reason="Unschedulable", message=said[-1] if said else "")
            s["conditions"].append(condition)
        for i, container in enumerate(o["spec"]["containers"]):
            keys = [f"{owner}.{container['name']}"] + ([owner] if i == 0 else [])
            for previous in (False, True):
                raw = next(
                    (self.raw_logs[k + ".previous" * previous] for k in keys if k + ".previous" * previous in self.raw_logs),
                    None,
                )
                # One log is recorded for a workload: it goes to its first pod, or to each pod of a Deployment.
                if raw is not None and not re.search(r"-[1-9]$", name):
                    self.logs[name, container["name"], previous] = self.log(
                        raw, b["Containers"][container["name"]]["Last State"].text("Finished") if previous else ""
                    )

    def log(self, raw: str | list[str], ended: str) -> list[str]:
        lines = (raw.split("\n") if isinstance(raw, str) else raw)[-400:]
        out, last = [], None
        for line in lines:
            t = None
            if m := re.match(r"(\d{4}-\d\d-\d\dT[\d:]{8})\S*?([+-]\d\d:\d\d|Z) ?", line):
                t, line = D.datetime.fromisoformat(m[1] + m[2].replace("Z", "+00:00")), line[m.end() :]
            elif not line:
                continue
            elif m := re.search(r'"(?:timestamp|time)": ?"(\d{4}-\d\d-\d\dT[\d:]{8})', line):
                t = D.datetime.fromisoformat(m[1] + "+00:00")
            elif m := re.search(r'"(?:timestamp|time|epochSecond)": ?(\d{10})', line):
                t = D.datetime.fromtimestamp(int(m[1]), D.UTC)
            last = t or last
            out.append(
                (last or (self.parse(ended) if ended else self.clock), line)
            )  # Without any time: the end of its run, or just now.
        return [f"{self.iso(t)} {line}" for t, line in out]

    def services(self, b: Block, _: str) -> None:
        o = self.add("Service", b)
        ports = []
        for k, v in b.all():
            if k == "Port":
                m = matched(r"^(\S+)\s+(\d+)/(\w+)", v.value)
                ports.append(full(dict(name="" if m[1] in NONE else m[1], port=int(m[2]), protocol=m[3])))
            elif k == "TargetPort":
                ports[-1]["targetPort"] = number(v.value.split("/")[0])
        o["spec"] = full(
            dict(
                type=b.text("Type"),
                clusterIP=b.text("IP"),
                selector=selector(b.text("Selector")),
                ports=ports,
                internalTrafficPolicy=b.text("Internal Traffic Policy"),
            )
        )

    def endpoints(self, b: Block, text: str) -> None:
        o = self.add("EndpointSlice", None, name=b.text("Name") + "-aaaaa")
        o["metadata"]["labels"] = {"kubernetes.io/service-name": b.text("Name")}
        pods = {p["status"].get("podIP"): p for p in self.objects if p["kind"] == "Pod"}
        o.update(
            addressType="IPv4",
            ports=[
                dict(name="" if n in NONE else n, port=int(p), protocol=t)
                for n, p, t in re.findall(r"^    (\S+)\s+(\d+)\s+(TCP|UDP|SCTP)", text, re.M)
            ],
            endpoints=[
                full(
                    dict(
                        addresses=[ip],
                        conditions=dict(ready=not no),
                        nodeName=pods.get(ip, {}).get("spec", {}).get("nodeName"),
                        targetRef=dict(kind="Pod", namespace=self.ns, name=pods[ip]["metadata"]["name"])
                        if ip in pods
                        else None,
                    )
                )
                for no, ips in re.findall(r" (NotReady)?Addresses:\s+([\d.,]+)", text)
                for ip in ips.split(",")
            ],
        )

    def configmaps(self, b: Block, text: str) -> None:
        data = text.split("Data\n====\n", 1)[-1].split("\nBinaryData\n")[0]
        parts = re.split(r"^(\S+):\n----\n", data, flags=re.M)
        self.add("ConfigMap", b)["data"] = {k: v.strip("\n") for k, v in zip(parts[1::2], parts[2::2])}

    def secrets(self, b: Block, _: str) -> None:
        self.add("Secret", b)["type"] = b.text("Type")

    def serviceaccounts(self, b: Block, _: str) -> None:
        self.add("ServiceAccount", b)

    def persistentvolumeclaims(self, b: Block, _: str) -> None:
        written = self.manifests.get(("PersistentVolumeClaim", b.text("Name")), {}).get("spec", {})
        self.add("PersistentVolumeClaim", b).update(
            status=dict(phase=b.text("Status")),
            spec=full(written)
            | full(
                dict(
                    storageClassName=b.text("StorageClass"),
                    volumeName=b.text("Volume"),
                    accessModes=modes(b.text("Access Modes")),
                )
            ),
        )

    def persistentvolumes(self, b: Block, _: str) -> None:
        self.add("PersistentVolume", b, cluster=True).update(
            status=dict(phase=b.text("Status")),
            spec=full(
                dict(
                    storageClassName=b.text("StorageClass"),
                    capacity=dict(storage=b.text("Capacity")),
                    accessModes=modes(b.text("Access Modes")),
                    claimRef=dict(zip(("namespace", "name"), b.text("Claim").split("/"))) if b.text("Claim") else None,
                )
            ),
        )

    def storageclasses(self, b: Block, _: str) -> None:
        self.add("StorageClass", b, cluster=True).update(
            provisioner=b.text("Provisioner"), volumeBindingMode=b.text("VolumeBindingMode")
        )

    def resourcequota(self, b: Block, text: str) -> None:
        rows = [row.split() for row in text.split("--------", 1)[1].split("\n")[1:] if len(row.split()) == 3]
        hard = {r[0]: r[2] for r in rows}
        self.add("ResourceQuota", b).update(spec=dict(hard=hard), status=dict(hard=hard, used={r[0]: r[1] for r in rows}))

    def nodes(self, b: Block, _: str) -> None:
        o = self.add("Node", b, cluster=True)
        o["spec"] = full(
            dict(
                unschedulable=b.text("Unschedulable") == "true" or None,
                taints=[
                    full(dict(key=m[1], value=m[2], effect=m[3]))
                    for r in b["Taints"].rows()
                    if (m := re.match(r"([^=:]+)(?:=([^:]*))?:(\w+)", r))
                ],
            )
        )
        rows = [re.split(r"\s{2,}", r, maxsplit=5) for r in b["Conditions"].rows()[2:]]
        o["status"] = dict(
            capacity=b["Capacity"].pairs(),
            allocatable=b["Allocatable"].pairs(),
            conditions=[
                dict(
                    type=r[0],
                    status=r[1],
                    lastHeartbeatTime=self.time(r[2]),
                    lastTransitionTime=self.time(r[3]),
                    reason=r[4],
                    message=r[-1],
                )
                for r in rows
                if len(r) >= 5
            ],
        )
