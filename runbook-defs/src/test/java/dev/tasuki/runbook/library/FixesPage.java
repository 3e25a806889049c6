package dev.tasuki.runbook.library;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.fixes.FixKind;
import dev.tasuki.catalogue.kubernetes.fixes.FixRow;
import dev.tasuki.catalogue.kubernetes.fixes.FixTable;
import dev.tasuki.catalogue.kubernetes.fixes.Reverter;
import dev.tasuki.values.json.Json;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the tables of docs/reference/fixes.md. */
final class FixesPage {
  private FixesPage() {}

  static String tables() {
    StringBuilder page =
        new StringBuilder(
            "## 1. The fixes of each cause\n\nThe diagnosis proposes at most one of them. If it proposes none, no runbook is offered.\n\n| cause | possible fixes |\n| --- | --- |\n");
    Stream.of(CauseKind.values())
        .sorted(Comparator.comparing(FixesPage::word))
        .collect(Collectors.groupingBy(FixTable::fixes, LinkedHashMap::new, Collectors.toList()))
        .forEach((fixes, causes) ->
            page.append(
                line(
                    list(
                        causes.stream().map(cause -> "`" + Json.convert(cause, String.class) + "`"),
                        ""),
                    list(fixes.stream().map(FixesPage::word), "none"))));
    page.append("\n| fix | when the diagnosis proposes it |\n| --- | --- |\n");
    for (FixKind fix : FixKind.values()) {
      page.append(line(word(fix), when(fix)));
    }
    page.append("\n## 2. Who controls the object\n\n| control | meaning |\n| --- | --- |\n");
    for (Reverter reverter : Reverter.values()) {
      page.append(line(word(reverter), meaning(reverter)));
    }
    page.append(
        "\n## 3. The runbook of each fix\n\nIf no row matches, as for most fixes under the control `other`, the finding has instructions and no button. The same holds for [protected objects](#which-runbook-fixes-a-cause). The placeholders are [explained above](#offer-your-own-runbook).\n\n| fix | control | object | runbook | parameters |\n| --- | --- | --- | --- | --- |\n");
    for (FixKind fix : FixKind.values()) {
      FixTable.rows(fix).forEach(row -> page.append(row(fix, row)));
    }
    return page.toString();
  }

  private static String row(FixKind fix, FixRow row) {
    return line(
        word(fix),
        row.reverters().size() == Reverter.values().length
            ? "any"
            : list(row.reverters().stream().map(FixesPage::word), ""),
        list(row.objects().stream(), "any"),
        "[`%s`](../runbooks/%1$s.md)".formatted(row.runbook()),
        list(row.parameters().entrySet().stream().map(one -> "`" + one + "`").sorted(), ""));
  }

  private static String when(FixKind fix) {
    return switch (fix) {
      case ROLL_BACK ->
          "Evidence ties the fault to the latest release, as when a crash or a memory leak began with it. Being recent is not enough.";
      case SET_FIELD ->
          "One field is wrong, such as a selector, a port or a replica count, and its earlier value or a suggestion is known.";
      case RAISE_MEMORY ->
          "A container is killed at its memory limit. The limit grows by at least half.";
      case RAISE_CPU -> "A container is throttled at its CPU limit. The limit is doubled.";
      case RAISE_QUOTA -> "An exhausted ResourceQuota refuses pods.";
      case RESTART ->
          "New pods would not have the fault, as with outdated configuration or a stale lock file.";
      case UNCORDON -> "The pods would fit on nodes that were cordoned recently.";
      case REMOVE_TAINT -> "A new taint keeps the pods off their nodes.";
      case GROW_VOLUME -> "A volume is full, or will be soon.";
      case DELETE_POLICY -> "A new NetworkPolicy blocks a call that worked before.";
      case RERUN -> "A Job has failed, and can be run again.";
      case BYPASS_WEBHOOK ->
          "The webhook is unreachable, and the workload ran without it just before.";
      case RESTART_WEBHOOK -> "Any other webhook is unreachable.";
      case PIN_IMAGE -> "The tag is gone, and Ready pods still run the image.";
      case RESTORE_CONFIG ->
          "A ConfigMap was edited, and the cluster does not know its earlier content.";
      case CLEAR_EVICTED -> "Pods were evicted, and their node is no longer under pressure.";
      case REPLACE_NODE -> "The node of the failing pods is not Ready.";
      case RETIRE_NODE -> "A node is short of memory or disk, or only the pods on it are slow.";
      case RELIEVE_NODE -> "Another pod uses up the CPU of the workload's node.";
    };
  }

  private static String meaning(Reverter reverter) {
    return switch (reverter) {
      case NONE -> "Nothing manages the object, or only Helm.";
      case GIT ->
          "Argo CD or Flux deploys it from a repository that `tasuki.yml` declares, and a commit can fix it.";
      case GIT_UNREAD ->
          "Argo CD or Flux deploys it, and Git was too slow. `tasuki diagnose` never reads Git. The offer is `provisional`: once a runbook has read Git, the other rows apply.";
      case GIT_CORRECTED -> "Argo CD deploys it, and Git no longer has the fault.";
      case PAUSABLE ->
          "Argo CD deploys it, and Tasuki cannot fix it in Git, for example because the repository is not declared. A pause of auto-sync would hold.";
      case PAUSABLE_WITH_GOOD_SYNC -> "The same, and the last sync before the fault is known.";
      case IDLE ->
          "Tasuki cannot fix it in Git, but its controller would not revert a change at once.";
      case OTHER ->
          "Any other controller would revert a change, such as an operator, or Flux without a fix in Git. The finding names the place to edit.";
    };
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private static String list(Stream<String> words, String otherwise) {
    String all = words.collect(Collectors.joining(", "));
    return all.isEmpty() ? otherwise : all;
  }

  private static String line(String... cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }
}
