package dev.tasuki.diagnosis.change;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Some fields of a pod template, by which a rule says which changes can cause what it has found.
 */
public final class TemplateFields {
  public static final TemplateFields ANY = new TemplateFields(_ -> true);
  public static final TemplateFields LABELS = ofPod("labels");
  public static final TemplateFields SPEC =
      new TemplateFields(path -> !Set.of("labels", "annotations").contains(path.getFirst()));
  public static final TemplateFields IMAGE = anyOf(ofContainer("image"), ofPod("imagePullSecrets"));
  public static final TemplateFields COMMAND = ofContainer("command", "args", "workingDir");
  public static final TemplateFields ENVIRONMENT = ofContainer("env", "envFrom");
  public static final TemplateFields PORTS = ofContainer("ports");
  public static final TemplateFields INIT_CONTAINERS = ofPod("initContainers");
  public static final TemplateFields RESOURCES =
      anyOf(ofContainer("resources"), ofPod("resources"));
  public static final TemplateFields REQUESTS = anywhere("requests");
  public static final TemplateFields VOLUMES = anyOf(ofPod("volumes"), ofContainer("volumeMounts"));
  public static final TemplateFields CLAIMS = anywhere("claimName");
  public static final TemplateFields SECRETS = anywhere("secret", "secretRef", "secretKeyRef");
  public static final TemplateFields CONFIG_MAPS =
      anywhere("configMap", "configMapRef", "configMapKeyRef");
  public static final TemplateFields SECURITY_CONTEXT = anywhere("securityContext");
  public static final TemplateFields HOST_ACCESS =
      anyOf(ofPod("hostNetwork", "hostPID", "hostIPC"), anywhere("hostPort", "hostPath"));
  public static final TemplateFields SERVICE_ACCOUNT =
      ofPod("serviceAccountName", "serviceAccount", "automountServiceAccountToken");
  public static final TemplateFields CLASSES = ofPod("priorityClassName", "runtimeClassName");
  public static final TemplateFields DNS = ofPod("dnsPolicy", "dnsConfig", "hostNetwork");
  public static final TemplateFields NODE_SELECTION =
      anyOf(ofPod("nodeSelector", "nodeName"), anywhere("nodeAffinity"));
  public static final TemplateFields POD_AFFINITY =
      anywhere("podAffinity", "podAntiAffinity", "topologySpreadConstraints");
  public static final TemplateFields TOLERATIONS = ofPod("tolerations");
  public static final TemplateFields SCHEDULER = ofPod("schedulerName", "schedulingGates");
  public static final TemplateFields READINESS_GATES = ofPod("readinessGates");

  /** What decides where and how a program calls others. */
  public static final TemplateFields WIRING =
      anyOf(ENVIRONMENT, COMMAND, VOLUMES, DNS, SERVICE_ACCOUNT, ofPod("hostAliases"));

  private final Predicate<List<String>> includes;

  private TemplateFields(Predicate<List<String>> includes) {
    this.includes = includes;
  }

  public static TemplateFields anyOf(TemplateFields... these) {
    return new TemplateFields(path -> Stream.of(these).anyMatch(one -> one.includes.test(path)));
  }

  /** The variables whose names fit. */
  public static TemplateFields variables(Predicate<String> name) {
    return new TemplateFields(path ->
        ofContainer("env").includes.test(path)
            && path.size() > 3
            && name.test(path.get(3).replaceFirst("#[0-9]+$", "")));
  }

  /** Of one kind: {@code liveness}, {@code readiness} or {@code startup}. */
  public static TemplateFields probe(String kind) {
    return ofContainer(kind + "Probe");
  }

  public static TemplateFields limit(String resource) {
    return endingWith("limits." + resource);
  }

  public static TemplateFields amount(String resource) {
    return anyOf(limit(resource), endingWith("requests." + resource));
  }

  public static TemplateFields ofContainer(String... names) {
    return new TemplateFields(path ->
        path.size() > 2
            && Set.of("containers", "initContainers").contains(path.getFirst())
            && List.of(names).contains(path.get(2)));
  }

  private static TemplateFields ofPod(String... names) {
    return new TemplateFields(path -> List.of(names).contains(path.getFirst()));
  }

  private static TemplateFields anywhere(String... names) {
    return new TemplateFields(path -> Stream.of(names).anyMatch(path::contains));
  }

  private static TemplateFields endingWith(String end) {
    return new TemplateFields(path -> String.join(".", path).endsWith("resources." + end));
  }

  /** They are few enough for a change of one to say something about a failure. */
  public boolean areSpecific() {
    return !List.of(ANY, SPEC, WIRING).contains(this);
  }

  boolean include(Difference difference) {
    return includes.test(List.of(difference.path().split("\\.", -1)));
  }
}
