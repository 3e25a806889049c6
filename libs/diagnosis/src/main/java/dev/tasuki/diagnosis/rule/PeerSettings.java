package dev.tasuki.diagnosis.rule;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How the variables of a failing workload differ from those on which the healthy clients of one of
 * its Services agree. A variable is related to the call if it is named like the one with the
 * address, as DB_USER is like DB_HOST.
 */
public record PeerSettings(Situation situation, Workload workload, Call call) {
  /** Absent if a change of the workload is known, or if nothing differs. */
  public static Optional<PeerSettings> of(Situation situation, Workload workload) {
    return situation.calls(workload).stream()
        .filter(_ -> RecentChange.of(situation, workload).findAny().isEmpty())
        .map(call -> new PeerSettings(situation, workload, call))
        .filter(one -> !one.differences(false).isEmpty())
        .min(Comparator.comparing(one -> !one.call.fails()));
  }

  public Text text() {
    List<Text> all = differences(false).stream().map(Difference::text).toList();
    Text shown = Text.join("; ", ShortList.ofTexts(all, 3));
    return Text.of(
        "diagnosis.peers-differ", Phrases.some(peers()), call.service().orElseThrow(), shown);
  }

  /** The settings are the cause if an error names a related value that only this workload has. */
  public Optional<Suspect> suspect(Failure failure) {
    Text summary = Text.of("diagnosis.own-setting", workload);
    return Optional.of(failure.suspect(CauseKind.CONFIGURATION, summary))
        .filter(_ -> ErrorLine.name(failure.errors(), differences(true)))
        .map(suspect -> suspect.because(text()).because(failure.log()))
        .map(suspect -> suspect.advise(Text.of("diagnosis.own-setting-advice")));
  }

  private List<Workload> peers() {
    return situation.backends(call).stream()
        .flatMap(server -> situation.callers(server).stream())
        .filter(one -> !one.ready().isEmpty() && situation.failing(one).isEmpty())
        .filter(one -> calls(one).noneMatch(Call::fails))
        .filter(one -> prefix(one).isEmpty() == prefix(workload).isEmpty())
        .distinct()
        .toList();
  }

  /** The related ones come first. A single peer differs in many ways, so the others need two. */
  private List<Difference> differences(boolean onlyRelated) {
    Map<String, String> own = variables(workload);
    List<Map<String, String>> theirs = peers().stream().map(this::variables).toList();
    return theirs.stream()
        .limit(1)
        .flatMap(first -> first.entrySet().stream())
        .filter(usual -> theirs.stream().allMatch(one -> one.entrySet().contains(usual)))
        .filter(usual -> usual.getKey().startsWith("*") || (theirs.size() > 1 && !onlyRelated))
        .map(usual -> difference(usual.getKey(), usual.getValue(), own))
        .filter(one -> !one.before().equals(one.after()))
        .toList();
  }

  private Difference difference(String key, String usual, Map<String, String> own) {
    String name = "env." + key.replace("*", prefix(workload));
    return new Difference(name, usual, own.getOrDefault(key, ""));
  }

  /** By name, with a star in place of the prefix of the related ones. */
  private Map<String, String> variables(Workload client) {
    String prefix = prefix(client);
    Map<String, String> values = new TreeMap<>();
    for (PodSetting one : PodSetting.variables(situation.cluster(), client)) {
      boolean related = !prefix.isEmpty() && one.name().startsWith(prefix);
      values.put(
          related ? "*" + one.name().substring(prefix.length()) : one.name(),
          one.source().startsWith("Secret/") ? one.source() + "/" + one.key() : one.value());
    }
    return values;
  }

  private String prefix(Workload client) {
    return calls(client)
        .flatMap(one -> one.setting().filter(PodSetting::isVariable).stream())
        .map(one -> one.name().replaceFirst("(?<=_)[^_]*$|HOST$", ""))
        .findFirst()
        .orElse("");
  }

  private Stream<Call> calls(Workload client) {
    return situation.calls(client).stream().filter(one -> one.service().equals(call.service()));
  }
}
