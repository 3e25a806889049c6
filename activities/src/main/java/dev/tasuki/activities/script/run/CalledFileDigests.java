package dev.tasuki.activities.script.run;

import com.google.common.collect.Streams;
import dev.tasuki.activities.dispatch.BindingChanged;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.catalogue.script.CalledFiles;
import dev.tasuki.catalogue.script.ScriptInput;
import dev.tasuki.runs.binding.Binding;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.VisibleText;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the files that a script calls before approval is requested, and again before it starts. */
final class CalledFileDigests {
  private static final Logger LOG = LoggerFactory.getLogger(CalledFileDigests.class);

  private final ScriptInput input;
  private final Attempt attempt;
  private final CalledFiles called;

  /** A path means another file for another identity, or in another container. */
  private final String prefix;

  CalledFileDigests(ScriptInput input, Attempt attempt) {
    this.input = input;
    this.attempt = attempt;
    this.called = CalledFiles.of(input.code(), input.env());
    this.prefix =
        Stream.of(
                input.identity().or(() -> Optional.of("read").filter(_ -> input.reads())),
                input.namespace(),
                input.workload(),
                input.pod(),
                input.container())
            .flatMap(Optional::stream)
            .map(part -> "/" + part)
            .collect(Collectors.joining("", input.runner(), ":"));
  }

  /** A place that cannot be read now holds up no request, since the run asks before it uses it. */
  List<BoundPart> forApproval(Supplier<ScriptSession> opened) {
    List<BoundPart> parts = own();
    if (parts.isEmpty()) {
      return parts;
    }
    try (ScriptSession session = opened.get()) {
      return read(parts, session.place, Optional.empty());
    } catch (RunbookException e) {
      if (e.error() == RunbookError.FILE_UNPINNED) {
        throw e;
      }
      LOG.info(
          "The files that {} calls cannot be read yet: {}", attempt.call().step(), e.getMessage());
      return parts;
    }
  }

  /** Throws unless the files are as they were approved. */
  void check(ScriptPlace place, Reservation reservation) {
    Optional<Binding> binding =
        attempt.call().binding().filter(_ -> attempt.call().approval().isPresent());
    if (binding.isEmpty()) {
      return;
    }
    if (binding.get().complete() && input.unbound().isEmpty() && !called.unbindable().isEmpty()) {
      String files = VisibleText.of(String.join(", ", called.unbindable()));
      throw new RunbookException(
          RunbookError.FILE_UNPINNED,
          Text.join("; ", Text.of("bound.unbindable", files), Text.of("bound.unbindable.hint")));
    }
    List<BoundPart> needed =
        Stream.concat(own().stream(), unreadHere(binding.get())).distinct().toList();
    if (!needed.isEmpty()) {
      List<BoundPart> now = read(needed, place, Optional.of(reservation));
      BindingChanged.check(
          binding.get(),
          needed,
          bound -> now.stream().filter(bound::namesTheSame).map(BoundPart::value).findFirst());
    }
  }

  /** Approvers are asked about the files of an undo too, before the place is changed. */
  private Stream<BoundPart> unreadHere(Binding binding) {
    return binding.parts().stream()
        .filter(it -> it.namesFile() && it.name().startsWith(prefix) && !attempt.proven().aside())
        .filter(it -> it.equals(part(path(it))));
  }

  private List<BoundPart> own() {
    return input.unbound().isPresent() || OneOff.is(attempt.call().run().runbook())
        ? List.of()
        : called.paths().stream().map(this::part).toList();
  }

  private BoundPart part(String path) {
    return BoundPart.named(BoundPart.FILE, prefix + path, attempt.call().target().name())
        .onHost(input.host().orElse(""));
  }

  private String path(BoundPart part) {
    return part.name().substring(prefix.length());
  }

  private List<BoundPart> read(
      List<BoundPart> parts, ScriptPlace place, Optional<Reservation> reservation) {
    List<String> digests = place.digests(parts.stream().map(this::path).toList(), reservation);
    return Streams.zip(parts.stream(), digests.stream(), BoundPart::withValue).toList();
  }
}
