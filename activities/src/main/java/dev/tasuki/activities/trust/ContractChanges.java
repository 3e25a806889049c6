package dev.tasuki.activities.trust;

import dev.tasuki.catalogue.ContractSchema.Input;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedContract;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Lists the incompatibilities between a declared action and its pinned version. The current version
 * must accept every input that the run may send, and return every output that it may read.
 */
final class ContractChanges {
  private final List<Text> found = new ArrayList<>();

  private ContractChanges() {}

  static List<Text> between(ActionFacts pinned, DeclaredAction now, ContractUse use) {
    ContractChanges changes = new ContractChanges();
    PinnedContract before = pinned.declared().orElseThrow();
    if (pinned.repeat() != now.repeat()) {
      changes.found.add(Text.of("pinned.repeat", word(pinned.repeat()), word(now.repeat())));
    }
    if (use == ContractUse.CALL) {
      changes.promises(pinned, now);
      changes.inputs("input", before.inputs(), now.inputs());
    }
    if (use != ContractUse.STOP) {
      changes.outputs("output", before.outputs(), now.outputs());
    }
    return changes.found;
  }

  private static String word(Repeat repeat) {
    return repeat.name().toLowerCase(Locale.ROOT);
  }

  private void promises(ActionFacts pinned, DeclaredAction now) {
    PinnedContract before = pinned.declared().orElseThrow();
    if (pinned.risk() != now.risk()) {
      found.add(Text.of("pinned.risk", pinned.risk().word(), now.risk().word()));
    }
    if (before.place() != now.place()) {
      found.add(Text.of("pinned.place", before.place().word(), now.place().word()));
    }
    if (PinnedContracts.forgetsSooner(pinned, now.timing())) {
      found.add(Text.of("pinned.token"));
    }
    if (pinned.risk().changes() && now.timing().settle().compareTo(pinned.settle()) > 0) {
      found.add(Text.of("pinned.settle"));
    }
    if (pinned.inverse() instanceof Inverse.ByAction undo
        && !(now.inverse() instanceof Inverse.ByAction other
            && other.action().equals(undo.action()))) {
      found.add(Text.of("pinned.undo", undo.action()));
    }
  }

  private void inputs(String path, List<Input> before, List<Input> now) {
    for (Input was : before) {
      String name = path + "." + was.name();
      counterpart(name, was, now).ifPresent(is -> input(name, was, is));
    }
    for (Input is : now) {
      if (is.required() && named(before, is.name()).filter(Input::required).isEmpty()) {
        found.add(Text.of("pinned.field-required", path + "." + is.name()));
      }
    }
  }

  private void input(String name, Input was, Input is) {
    if (!was.required() && !was.preset().equals(is.preset())) {
      found.add(Text.of("pinned.field-default", name));
    }
    words(name, was, is);
    inputs(name, was.fields(), is.fields());
  }

  private void outputs(String path, List<Input> before, List<Input> now) {
    for (Input was : before) {
      String name = path + "." + was.name();
      counterpart(name, was, now).ifPresent(is -> output(name, was, is));
    }
  }

  private void output(String name, Input was, Input is) {
    if (is.optional() && !was.optional()) {
      found.add(Text.of("pinned.field-optional", name));
    }
    words(name, is, was);
    outputs(name, was.fields(), is.fields());
  }

  private void words(String name, Input sender, Input receiver) {
    if (!receiver.words().isEmpty()
        && (sender.words().isEmpty() || !receiver.words().containsAll(sender.words()))) {
      found.add(Text.of("pinned.field-words", name));
    }
  }

  /** The field as it is now. If it is gone or has another type, that is noted instead. */
  private Optional<Input> counterpart(String name, Input was, List<Input> now) {
    Optional<Input> is = named(now, was.name());
    if (is.isEmpty()) {
      found.add(Text.of("pinned.field-gone", name));
    } else if (!kind(was.type()).equals(kind(is.get().type()))) {
      found.add(Text.of("pinned.field-type", name, was.type().word(), is.get().type().word()));
      return Optional.empty();
    }
    return is;
  }

  /** The type without the names and fields of its records, whose fields are compared one by one. */
  private static ValueType kind(ValueType type) {
    return switch (type) {
      case ValueType.Listing list -> new ValueType.Listing(kind(list.of()));
      case ValueType.Mapping map -> new ValueType.Mapping(kind(map.of()));
      case ValueType.Maybe maybe -> new ValueType.Maybe(kind(maybe.of()));
      case ValueType.Structure _ -> new ValueType.Structure("", List.of());
      case ValueType scalar -> scalar;
    };
  }

  private static Optional<Input> named(List<Input> fields, String name) {
    return fields.stream().filter(field -> field.name().equals(name)).findFirst();
  }
}
