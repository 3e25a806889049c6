package dev.tasuki.runbook.draft.command;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.ReviewedKind;
import dev.tasuki.catalogue.kubernetes.ReviewedKinds;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a kubectl line names.
 *
 * @param namespace empty for a kind that has none, and for all namespaces
 * @param name empty for all of the kind
 */
record KubectlObject(ReviewedKind kind, String namespace, String name) {
  private static final List<String> SHORT_NAMES =
      List.of(
          "po=pods",
          "no=nodes",
          "ns=namespaces",
          "svc=services",
          "sa=serviceaccounts",
          "ev=events",
          "pvc=persistentvolumeclaims",
          "pv=persistentvolumes",
          "cm=configmaps",
          "ep=endpoints",
          "limits=limitranges",
          "quota=resourcequotas",
          "rc=replicationcontrollers",
          "deploy=deployments",
          "sts=statefulsets",
          "ds=daemonsets",
          "rs=replicasets",
          "cj=cronjobs",
          "hpa=horizontalpodautoscalers",
          "pdb=poddisruptionbudgets",
          "ing=ingresses",
          "netpol=networkpolicies",
          "sc=storageclasses",
          "pc=priorityclasses",
          "csr=certificatesigningrequests",
          "crd=customresourcedefinitions",
          "crds=customresourcedefinitions");

  /** Takes {@code KIND/NAME}, {@code KIND NAME} or {@code KIND}, and the namespace. */
  static KubectlObject take(KubectlArguments arguments, ShellSettings settings) {
    String word = arguments.word();
    int slash = word.indexOf('/');
    ReviewedKind kind = kind(slash < 0 ? word : word.substring(0, slash));
    String name =
        slash >= 0 ? word.substring(slash + 1) : arguments.hasWord() ? arguments.word() : "";
    if (!kind.namespaced()) {
      arguments.option("namespace");
      arguments.option("all-namespaces");
      return new KubectlObject(kind, "", name);
    }
    return new KubectlObject(kind, namespace(arguments, settings, name.isEmpty()), name);
  }

  static String namespace(KubectlArguments arguments, ShellSettings settings, boolean mayBeAll) {
    return mayBeAll && arguments.isOn("all-namespaces")
        ? ""
        : arguments.option("namespace").orElseGet(settings::currentNamespace);
  }

  static ReviewedKind kind(String written) {
    return find(written).orElseThrow(() -> new NotUnderstoodException("draft.why.kind", written));
  }

  static Optional<ReviewedKind> find(String written) {
    String word = written.toLowerCase(Locale.ROOT);
    int dot = word.indexOf('.');
    String name = dot < 0 ? word : word.substring(0, dot);
    return ReviewedKinds.all().stream()
        .filter(kind -> dot < 0 || kind.group().equals(word.substring(dot + 1)))
        .filter(kind ->
            kind.resource().equals(name)
                || kind.kind().equalsIgnoreCase(name)
                || SHORT_NAMES.contains(name + "=" + kind.resource()))
        .findFirst();
  }

  KubectlObject named() {
    if (name.isEmpty()) {
      throw new NotUnderstoodException("draft.why.unnamed", kind.kind());
    }
    return this;
  }

  /** All of its kind in its namespace. */
  KubectlObject all() {
    return new KubectlObject(kind, namespace, "");
  }

  boolean isWorkload() {
    return kind.kind().matches("Deployment|StatefulSet|DaemonSet");
  }

  /** Whether reads answer a record of Tasuki's, and not the object as it is. */
  boolean isFlat() {
    return Kind.of(kind.kind()).isPresent();
  }

  Map<String, Object> toChange(Object... more) {
    Map<String, Object> with = map("kind", kind.kind(), "namespace", namespace, "name", name);
    with.putAll(map(more));
    return with;
  }

  Map<String, Object> toRead(Object... more) {
    Map<String, Object> with =
        map("kind", kind.kind(), "apiVersion", isFlat() ? "" : kind.apiVersion());
    with.putAll(toChange(more));
    return with;
  }
}
