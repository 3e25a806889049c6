package dev.tasuki.diagnosis;

import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells a story on a recording in which web calls db, and has a new image. Times are in seconds
 * after that release, and the diagnosis is at {@link #NOW}.
 */
final class TwoPrograms {
  static final int NOW = 300;
  static final String WEB_ADDRESS = "10.244.2.66";
  private static final Instant RELEASE = Instant.parse("2026-12-26T18:32:48Z");

  private final Map<String, List<LogEvent>> lines = new HashMap<>();
  private Snapshot snapshot =
      Recordings.about(Recordings.of("wrong-port-after-unrelated-release.healthy"), "");

  TwoPrograms() {
    for (String id : List.of("ReplicaSet/web-6db", "ConfigMap/web", "ConfigMap/settings")) {
      set(id, "/metadata/creationTimestamp", time(-86_400));
      set(id, "/metadata/managedFields", "[]");
    }
    logs("web", 2, "INFO started");
    logs("db", 0, "INFO started");
  }

  static String time(int second) {
    return "'" + RELEASE.plusSeconds(second) + "'";
  }

  TwoPrograms set(String id, String pointer, String value) {
    snapshot = Recordings.setting(snapshot, id, pointer, value);
    return this;
  }

  TwoPrograms about(String of) {
    snapshot = Recordings.about(snapshot, of);
    return this;
  }

  TwoPrograms without(String id) {
    snapshot =
        new Snapshot(
            snapshot.at(),
            snapshot.asked(),
            snapshot.objects().stream().filter(one -> !one.id().startsWith(id)).toList(),
            snapshot.logs(),
            snapshot.answered(),
            snapshot.unread());
    return this;
  }

  TwoPrograms withoutTheRelease() {
    return without("ReplicaSet/web-6db");
  }

  /** Sets a field of web's container in its present revision. */
  TwoPrograms web(String field, String value) {
    String pointer = "/spec/template/spec/containers/0/" + field;
    return set("Deployment/web", pointer, value).set("ReplicaSet/web-5bf", pointer, value);
  }

  TwoPrograms logs(String program, int second, String text) {
    text.lines()
        .forEach(line ->
            lines
                .computeIfAbsent(program, _ -> new ArrayList<>())
                .add(Recordings.unparsed(RELEASE.plusSeconds(second), line)));
    return this;
  }

  /** Every three seconds. */
  TwoPrograms repeats(String program, int from, int until, String text) {
    for (int second = from; second < until; second += 3) {
      logs(program, second, text);
    }
    return this;
  }

  TwoPrograms crashes(String program, String lastWords) {
    String pod = "Pod/" + program;
    set(pod, "/status/conditions", "[{'type':'Ready','status':'False'}]");
    set(
        pod,
        "/status/containerStatuses",
        """
        [{'name':'%s','ready':false,'restartCount':4,'state':{'waiting':{'reason':'CrashLoopBackOff'}},
          'lastState':{'terminated':{'exitCode':1,'reason':'Error','startedAt':%s,'finishedAt':%s}}}]
        """
            .formatted(program, time(NOW - 21), time(NOW - 20)));
    return set("Deployment/" + program, "/status", "{}").logs(program, NOW - 20, lastWords);
  }

  TwoPrograms unreadySince(String program, int second) {
    return set(
        "Pod/" + program,
        "/status/conditions",
        "[{'type':'Ready','status':'False','lastTransitionTime':%s}]".formatted(time(second)));
  }

  /** Moves the release of web, with the creation of its pod. */
  TwoPrograms releasedAt(int second) {
    return set("ReplicaSet/web-5bf", "/metadata/creationTimestamp", time(second))
        .set("Pod/web", "/metadata/creationTimestamp", time(second))
        .set("Deployment/web", "/status", "{}");
  }

  /** Its container runs since then, and has not passed this readiness probe. */
  TwoPrograms starts(String program, int second, String probe) {
    String pod = "Pod/" + program;
    return unreadySince(program, second)
        .set(pod, "/spec/containers/0/readinessProbe", probe)
        .set(
            pod,
            "/status/containerStatuses",
            "[{'name':'%s','state':{'running':{'startedAt':%s}}}]"
                .formatted(program, time(second)));
  }

  TwoPrograms editsTheSecret(int second, String ownedFields) {
    snapshot = Recordings.adding(snapshot, "Secret", "login", "\"type\":\"Opaque\"");
    return set(
        "Secret/login",
        "/metadata/managedFields",
        "[{'manager':'writer','time':%s,'fieldsV1':{%s}}]".formatted(time(second), ownedFields));
  }

  /** Gives db a new image, whose pod is Ready three seconds later. */
  TwoPrograms releasesDb(int second) {
    snapshot =
        Recordings.editing(
            snapshot, "ReplicaSet/db", set -> set.withObject("/metadata").put("name", "db-9cc"));
    set("ReplicaSet/db-9cc", "/spec/template/spec/containers/0/image", "'db:old'");
    set("ReplicaSet/db-784", "/metadata/annotations", "{'deployment.kubernetes.io/revision':'2'}");
    set("ReplicaSet/db-784", "/metadata/creationTimestamp", time(second));
    set("Pod/db", "/metadata/creationTimestamp", time(second));
    return set(
        "Pod/db",
        "/status/conditions",
        "[{'type':'Ready','status':'True','lastTransitionTime':%s}]".formatted(time(second + 3)));
  }

  /** Adds a silent client of db, whose pod started with a new release or beside an older pod. */
  TwoPrograms withAnotherClient(int second, boolean released) {
    copy("web", "writer", second);
    return released
        ? set("ReplicaSet/writer-5bf", "/metadata/creationTimestamp", time(second))
        : without("ReplicaSet/writer-6db");
  }

  /** Adds a silent workload like another, whose pod is Ready three seconds later. */
  TwoPrograms copy(String program, String name, int second) {
    for (ApiObject object : snapshot.objects()) {
      if (object.id().matches("(Deployment|ReplicaSet|Pod)/" + program + ".*")) {
        snapshot =
            Recordings.with(
                snapshot, object.json().toString().replace("\"" + program, "\"" + name));
      }
    }
    set("Deployment/" + name, "/metadata/creationTimestamp", time(second));
    set("Pod/" + name, "/metadata/creationTimestamp", time(second));
    return set(
        "Pod/" + name,
        "/status/conditions",
        "[{'type':'Ready','status':'True','lastTransitionTime':%s}]".formatted(time(second + 3)));
  }

  /** Gives web a second pod, which stays Ready and has the same log. */
  TwoPrograms withASibling() {
    snapshot =
        Recordings.editing(
            snapshot, "Pod/web", pod -> pod.withObject("/metadata").put("name", "twin"));
    return this;
  }

  /** Lets web call db through a silent proxy. */
  TwoPrograms withAProxy() {
    copy("db", "proxy", 0).web("env", "[{'name':'DB_HOST','value':'proxy'}]");
    snapshot =
        Recordings.editing(
            snapshot,
            "Service/db",
            service -> service.withObject("/metadata").put("name", "proxy"));
    return set("Service/proxy", "/spec/selector", "{'app':'proxy'}")
        .set(
            "Deployment/proxy",
            "/spec/template/spec/containers/0/env",
            "[{'name':'SERVER','value':'db'}]");
  }

  /** Edits the ConfigMap of db, and restarts it. */
  TwoPrograms reconfiguresDb(int second) {
    set(
        "ConfigMap/settings",
        "/metadata/managedFields",
        "[{'manager':'writer','time':%s,'fieldsV1':{'f:data':{'f:POOL':{}}}}]"
            .formatted(time(second)));
    return set("Pod/db", "/status/containerStatuses/0/state/running/startedAt", time(second + 2));
  }

  /** An event of a pod of web's earlier revision. */
  TwoPrograms earlierPodHad(int second, String reason, String message) {
    snapshot =
        Recordings.adding(
            snapshot,
            "Event",
            reason,
            """
            'reason':'%s','message':'%s','lastTimestamp':%s,
            'involvedObject':{'kind':'Pod','name':'web-6db4949b55-x2x4z','fieldPath':'spec.containers{web}'}
            """
                .formatted(reason, message, time(second))
                .replace('\'', '"'));
    return this;
  }

  Snapshot snapshot() {
    Map<String, List<LogEvent>> logs = new HashMap<>(snapshot.logs());
    logs.put(snapshot.asked().namespace() + "/Pod/twin/web/log", List.of());
    logs.replaceAll((key, _) ->
        lines.getOrDefault(key.matches(".*/Pod/(web|twin).*") ? "web" : "db", List.of()).stream()
            .sorted(Comparator.comparing(LogEvent::at))
            .toList());
    return new Snapshot(
        RELEASE.plusSeconds(NOW),
        snapshot.asked(),
        snapshot.objects(),
        logs,
        snapshot.answered(),
        snapshot.unread());
  }

  List<String> causes() {
    return Recordings.causes(snapshot());
  }

  String finding() {
    return Diagnoser.of(snapshot()).finding().english();
  }
}
