package dev.tasuki.configuration.keys;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.keys.Keys.Signing;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.runs.signature.KeyText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads {@code keys}: by which starters and reviewers sign, and everybody checks. */
public final class KeysReader {
  public static final ValueForm<String> ID =
      ValueForms.matching(
          ValueForms.LOWER_CASE_ID,
          Text.of("noun.key"),
          Text.of("write.lower-case", "starter-2026-11"));

  private KeysReader() {}

  private record WrittenKey(Place place, String id, String text) {}

  public static Keys keys(Binder in) {
    SortedMap<String, String> verifying = publicKeys(in, "verifying", new TreeMap<>());
    SortedMap<String, String> reviewing = publicKeys(in, "reviewing", verifying);
    return new Keys(
        in.optional("signing", one -> signing(one, verifying)),
        verifying,
        reviewing,
        in.optional("history", KeysReader::history));
  }

  private static HistorySettings history(Binder in) {
    SortedSet<String> ids = new TreeSet<>();
    List<HistorySettings.Known> known =
        in.list("known", Text.of("subject.key", "known"), one -> historyKey(one, ids));
    Optional<String> current = in.required("current", ID);
    if (current.isPresent()
        && known.stream()
            .noneMatch(key -> key.id().equals(current.get()) && key.retiredFrom().isEmpty())) {
      in.refuse(
          "current",
          Text.of("keys.current-unusable", current.get()),
          Text.of("keys.current-unusable.hint"));
    }
    // A warning and no error, so that the open runs of an earlier release go on.
    if (!in.yaml().word("encrypt", ValueForms.BOOLEANS).orElse(true)) {
      Place place = in.yaml().keyPlace("encrypt");
      in.yaml()
          .problems()
          .add(
              Problem.warning(
                  RunbookError.CONFIGURATION_INVALID, place, Text.of("keys.always-encrypts")));
    }
    return new HistorySettings(
        current.orElse(""), known, in.value("required-from", ValueForms::instant));
  }

  private static HistorySettings.Known historyKey(Binder in, SortedSet<String> ids) {
    Optional<String> id = in.required("id", ID);
    if (id.isPresent() && !ids.add(id.get())) {
      refuseTwice(in, idPlace(in), id.get(), "known");
    }
    return new HistorySettings.Known(
        id.orElse(""), secret(in), in.value("retired-from", ValueForms::instant));
  }

  private static void refuseTwice(Binder in, Place place, String id, String list) {
    in.refuse(place, Text.of("keys.id-twice", id, list), Text.of("keys.id-twice.hint"));
  }

  public static SortedMap<String, String> publicKeys(
      Binder in, String list, SortedMap<String, String> ofStarters) {
    SortedMap<String, String> known = new TreeMap<>();
    List<Optional<WrittenKey>> written =
        in.list(list, Text.of("subject.key", list), KeysReader::publicKey);
    for (WrittenKey key : written.stream().flatMap(Optional::stream).toList()) {
      if (ofStarters.containsKey(key.id()) || ofStarters.containsValue(key.text())) {
        in.refuse(
            key.place(),
            Text.of("keys.starter-reviews", key.id()),
            Text.of("keys.starter-reviews.hint"));
      }
      if (known.putIfAbsent(key.id(), key.text()) != null) {
        refuseTwice(in, key.place(), key.id(), list);
      }
    }
    return known;
  }

  private static Optional<WrittenKey> publicKey(Binder in) {
    Optional<String> id = in.required("id", ID);
    return in.required(
        "public",
        (key, _) -> id.map(name -> new WrittenKey(idPlace(in), name, canonical(name, key, in))));
  }

  /** One key can be written in several ways. */
  private static String canonical(String id, Scalar key, Binder in) {
    try {
      return KeyText.write(KeyText.readPublic(id, key.text()));
    } catch (RunbookException e) {
      in.refuse(key.place(), Text.of("keys.not-ed25519", id), Text.of("keys.not-ed25519.hint"));
      return key.text();
    }
  }

  private static Signing signing(Binder in, SortedMap<String, String> verifying) {
    Optional<String> id = in.required("id", ID);
    if (id.isPresent() && !verifying.containsKey(id.get())) {
      in.refuse(
          idPlace(in),
          Text.of("keys.signer-unknown", id.get()),
          Text.of("keys.signer-unknown.hint"));
    }
    return new Signing(id.orElse(""), secret(in));
  }

  private static SecretReference secret(Binder in) {
    return in.required("key", ValueForms.secret("key")).orElse(new SecretReference(""));
  }

  private static Place idPlace(Binder in) {
    return in.yaml().find("id").orElseThrow().place();
  }
}
