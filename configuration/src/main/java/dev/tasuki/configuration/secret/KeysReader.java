package dev.tasuki.configuration.secret;

import dev.tasuki.configuration.Binder;
import dev.tasuki.configuration.HistorySettings;
import dev.tasuki.configuration.ValueForm;
import dev.tasuki.configuration.ValueForms;
import dev.tasuki.configuration.secret.Keys.Signing;
import dev.tasuki.configuration.targets.AccessReader;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.runs.signature.KeyText;
import dev.tasuki.values.problem.Place;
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
      ValueForm.matching(
          ValueForms.LOWER_CASE_ID,
          "id of a key",
          "write it in lower case, such as \"starter-2026-11\"");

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
        in.list("known", "a key of known", one -> historyKey(one, ids));
    Optional<String> current = in.required("current", ID);
    if (current.isPresent()
        && known.stream()
            .noneMatch(key -> key.id().equals(current.get()) && key.retiredFrom().isEmpty())) {
      in.refuse(
          "current",
          "the history key \"%s\" is retired, or is not under known".formatted(current.get()),
          "name a key under known that has no retired-from");
    }
    return new HistorySettings(
        current.orElse(""),
        known,
        in.value("required-from", ValueForms::instant),
        in.yaml().word("encrypt", AccessReader.BOOLEANS).orElse(false));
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
    in.refuse(
        place,
        "the key \"%s\" stands twice under %s".formatted(id, list),
        "an id stands for one key; a new key gets a new id");
  }

  public static SortedMap<String, String> publicKeys(
      Binder in, String list, SortedMap<String, String> ofStarters) {
    SortedMap<String, String> known = new TreeMap<>();
    List<Optional<WrittenKey>> written = in.list(list, "a key of " + list, KeysReader::publicKey);
    for (WrittenKey key : written.stream().flatMap(Optional::stream).toList()) {
      if (ofStarters.containsKey(key.id()) || ofStarters.containsValue(key.text())) {
        in.refuse(
            key.place(),
            "the key \"%s\" is a starter's, which cannot review".formatted(key.id()),
            "make the reviewers a key of their own: tasuki keys new --reviewing");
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
      in.refuse(
          key.place(),
          "the public key \"%s\" is no Ed25519 key in base64".formatted(id),
          "write the line that tasuki keys new printed");
      return key.text();
    }
  }

  private static Signing signing(Binder in, SortedMap<String, String> verifying) {
    Optional<String> id = in.required("id", ID);
    if (id.isPresent() && !verifying.containsKey(id.get())) {
      in.refuse(
          idPlace(in),
          "the key \"%s\" signs, and nothing under verifying knows it".formatted(id.get()),
          "add its public half under keys.verifying: workers refuse what they cannot check");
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
