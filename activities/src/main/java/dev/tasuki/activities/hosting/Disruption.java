package dev.tasuki.activities.hosting;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A kind of call that can interrupt Tasuki.
 *
 * @param constants the constant inputs that such a call has
 * @param judge says how one call would interrupt it; empty if it would not, or nobody can tell
 */
record Disruption(
    String action,
    Map<String, String> constants,
    Reach reach,
    Function<PreviewedChange, Optional<Text>> judge) {

  /** What a runbook with such a call can do, whatever its inputs turn out to be. */
  enum Reach {
    /** It stops the pods of a node. */
    NODE,
    /** It stops or upgrades instances or clusters in an AWS account. */
    ACCOUNT,
    /** It changes a workload, which for Tasuki's own takes {@code may-change}. */
    WORKLOAD,
    /** Only some values do harm, such as a smaller size. Most such calls are harmless. */
    BY_VALUE
  }

  static List<Disruption> of(ContractFacts call) {
    return Stream.of(ClusterDisruptions.ALL, AwsDisruptions.ALL, ScriptDisruptions.ALL)
        .flatMap(List::stream)
        .filter(it -> it.action.equals(call.action()) && call.risk().changes())
        .filter(it -> call.constants().entrySet().containsAll(it.constants.entrySet()))
        .toList();
  }
}
