package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which channel the messages of a run go to.
 *
 * @param rules the first that fits decides; without one it is {@code slack.channel}
 * @param fallback takes what no other channel takes
 */
public record SlackRouting(List<ChannelRule> rules, Optional<String> fallback) {
  public static final SlackRouting NONE = new SlackRouting(List.of(), Optional.empty());

  public SlackRouting {
    rules = List.copyOf(rules);
  }

  /** A channel and the runs that it is for; an empty list means any. */
  public record ChannelRule(
      String channel,
      List<String> targets,
      List<String> environments,
      List<String> runbooks,
      Optional<Locale> language) {
    boolean fits(String runbook, Target target) {
      return (targets.isEmpty() || targets.contains(target.name()))
          && (environments.isEmpty() || environments.contains(target.environment()))
          && (runbooks.isEmpty() || runbooks.contains(runbook));
    }
  }

  /** The channels for a run, in the order in which they are tried. */
  public List<String> of(String runbook, Target target, String usual) {
    return around(rules.stream().filter(rule -> rule.fits(runbook, target)).limit(1), usual);
  }

  /** Every channel that a run may go to. */
  public List<String> all(String usual) {
    return around(rules.stream(), usual);
  }

  /** Absent for a channel that is read in the language of the installation. */
  public Optional<Locale> language(String channel) {
    return rules.stream()
        .filter(rule -> rule.channel().equals(channel))
        .flatMap(rule -> rule.language().stream())
        .findFirst();
  }

  private List<String> around(Stream<ChannelRule> first, String usual) {
    return Stream.concat(
            first.map(ChannelRule::channel), Stream.concat(Stream.of(usual), fallback.stream()))
        .distinct()
        .toList();
  }

  static SlackRouting read(Binder in, ValueForm<String> channel) {
    return new SlackRouting(
        in.list(
            "channels",
            Text.of("subject.a.channel"),
            rule ->
                new ChannelRule(
                    rule.required("channel", channel).orElse(""),
                    rule.values("targets", ValueForms.declared(CrossReferences.Kind.TARGET)),
                    rule.texts("environments"),
                    rule.texts("runbooks"),
                    rule.yaml().word("language", ValueForms.LANGUAGES))),
        in.value("fallback-channel", channel));
  }
}
