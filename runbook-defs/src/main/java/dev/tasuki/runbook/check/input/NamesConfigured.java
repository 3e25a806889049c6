package dev.tasuki.runbook.check.input;

import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Hosts;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the images, commands and other names that a step writes out, and that tasuki.yml does not
 * allow. They are warnings, because a starter must load a runbook whose workers have a file of
 * their own. {@code tasuki check} reports them as errors.
 */
public final class NamesConfigured implements Rule {
  private final TasukiConfiguration configuration;

  public NamesConfigured(TasukiConfiguration configuration) {
    this.configuration = configuration;
  }

  @Override
  public void check(Subject subject) {
    subject
        .sources()
        .scalar(subject.definition(), ScriptFolder.KEY, "repository")
        .filter(name -> !ConfiguredList.REPOSITORIES.has(name.text(), configuration))
        .ifPresent(name ->
            subject.warning(
                RunbookError.NOT_LISTED,
                name.place(),
                Text.of("name.unlisted", name.text(), ConfiguredList.REPOSITORIES.key()),
                hint(ConfiguredList.REPOSITORIES, name.text())));
    for (PlacedStep placed : subject.written()) {
      if (placed.step() instanceof Step.Action action) {
        check(new Call(subject, placed, action.action(), action.with(), false));
        action
            .probe()
            .ifPresent(
                probe -> check(new Call(subject, placed, probe.action(), probe.with(), true)));
      }
    }
  }

  private void check(Call call) {
    for (ConfiguredList list : ConfiguredList.usedBy(call.action())) {
      call.literal(list.input()).ifPresent(name -> check(list, name, call));
    }
    if (!configuration.systems().allowLoopback()) {
      call.literal("system")
          .map(name -> configuration.systems().byName().get(name))
          .ifPresent(system -> checkAddress(system, call));
    }
  }

  /** This stays a warning, since a worker may allow what this file does not. */
  private static void checkAddress(NamedSystem system, Call call) {
    system
        .setting("url")
        .map(url -> URI.create(url).getHost())
        .or(() -> system.setting("host"))
        .filter(Hosts::isLoopback)
        .ifPresent(host ->
            call.subject()
                .warning(
                    RunbookError.ADDRESS_REFUSED,
                    call.place("system"),
                    Text.of("name.on-loopback", system.name(), host),
                    Text.of("name.on-loopback.hint")));
  }

  private void check(ConfiguredList list, String name, Call call) {
    if (!list.has(name, configuration)) {
      call.report(list.input(), Text.of("name.unlisted", name, list.key()), hint(list, name));
    } else if (list == ConfiguredList.IMAGES) {
      checkImage(Objects.requireNonNull(configuration.pods().images().get(name)), call);
    } else if (list == ConfiguredList.COMMANDS) {
      checkCommand(Objects.requireNonNull(configuration.pods().commands().get(name)), call);
    }
  }

  private Text hint(ConfiguredList list, String name) {
    return NearestName.hint(name, list.names(configuration), Text.of("known.names"))
        .orElse(Text.of("name.unlisted.hint"));
  }

  private static void checkImage(PodWork.Image image, Call call) {
    String entry = "pods.images." + image.name();
    call.require("namespace", image::in, entry);
    call.require("serviceAccount", image::as, entry);
    if (call.action().equals("kubernetes.debug") && !image.debug()) {
      call.report(
          "image", Text.of("debug.not-allowed", image.name()), Text.of("input.unallowed.hint"));
    }
  }

  private static void checkCommand(PodWork.Command command, Call call) {
    String entry = "pods.commands." + command.name();
    call.require("namespace", command::in, entry);
    call.require("again", again -> command.safe() || !again.equals("safe"), entry);
    if (call.with().getOrDefault("args", List.of()) instanceof List<?> written) {
      List<String> args = written.stream().flatMap(one -> literalText(one).stream()).toList();
      if (written.size() != command.patterns().size()
          || (args.size() == written.size() && !command.fits(args))) {
        call.report(
            "args",
            Text.of("command.arguments", written, command.name(), command.patterns()),
            Text.of("input.unallowed.hint"));
      }
    }
  }

  private static Optional<String> literalText(Object value) {
    return TemplateText.parse(value.toString()).literal();
  }

  /** The action of a step or of its probe. */
  private record Call(
      Subject subject, PlacedStep placed, String action, Map<String, Object> with, boolean probe) {
    Optional<String> literal(String input) {
      return literalText(with.getOrDefault(input, "")).filter(text -> !text.isEmpty());
    }

    void require(String input, Predicate<String> allowed, String entry) {
      literal(input)
          .filter(allowed.negate())
          .ifPresent(value ->
              report(
                  input,
                  Text.of("input.unallowed", entry, input, value),
                  Text.of("input.unallowed.hint")));
    }

    void report(String input, Text message, Text hint) {
      subject.warning(RunbookError.NOT_LISTED, place(input), message, hint);
    }

    /** Inside a block, the value is reported at the step that calls the block. */
    private Place place(String input) {
      PlacedStep caller = placed;
      while (Outline.block(caller).isPresent()) {
        caller = Outline.block(caller).orElseThrow();
      }
      return probe
          ? subject.sources().place(caller.step(), "probe", "with", input)
          : subject.sources().place(caller.step(), "with", input);
    }
  }
}
