package dev.tasuki.runbook.draft.command;

import static java.util.Map.entry;

import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The options and arguments of a kubectl line. Each is taken once, and none may be left over. */
final class KubectlArguments {
  private static final Map<Character, String> SHORT =
      Map.ofEntries(
          entry('n', "namespace"),
          entry('l', "selector"),
          entry('o', "output"),
          entry('c', "container"),
          entry('A', "all-namespaces"),
          entry('L', "label-columns"),
          entry('p', "patch"));
  private static final Pattern WITH_VALUE =
      Pattern.compile(
          "namespace|selector|output|containers?|label-columns|patch|context|field-selector|sort-by"
              + "|tail|since|timeout|grace-period|replicas|current-replicas|to-revision|type|types|for"
              + "|limits|requests|raw|subresource|template");
  private static final Pattern SWITCH =
      Pattern.compile(
          "all-namespaces|previous|force|ignore-daemonsets|delete-emptydir-data|delete-local-data"
              + "|overwrite|show-labels|no-headers|all-containers|wait|cascade|timestamps|ignore-not-found");

  private final Map<String, String> options = new LinkedHashMap<>();
  private final List<String> words = new ArrayList<>();

  KubectlArguments(List<String> all) {
    Optional<String> unknown = Optional.empty();
    int at = 1;
    while (at < all.size() && unknown.isEmpty()) {
      String word = all.get(at++);
      if (!word.startsWith("-")) {
        words.add(word);
        continue;
      }
      int sign = word.indexOf('=');
      String name;
      Optional<String> value;
      if (word.startsWith("--") || word.length() == 1) {
        name = word.substring(Math.min(2, word.length()), sign < 0 ? word.length() : sign);
        value = sign < 0 ? Optional.empty() : Optional.of(word.substring(sign + 1));
      } else {
        boolean previous = word.charAt(1) == 'p' && all.contains("logs");
        name = previous ? "previous" : SHORT.getOrDefault(word.charAt(1), "");
        value = Optional.of(word.substring(sign == 2 ? 3 : 2)).filter(_ -> word.length() > 2);
      }
      boolean needsValue = WITH_VALUE.matcher(name).matches();
      if (needsValue && value.isEmpty() && at < all.size()) {
        value = Optional.of(all.get(at++));
      }
      if ((needsValue ? value.orElse("").isEmpty() : !SWITCH.matcher(name).matches())
          || options.put(name, value.orElse("true")) != null) {
        unknown = Optional.of(word);
      }
    }
    if (unknown.isPresent()) {
      boolean known = words.isEmpty() || KubectlCommand.knows(words.getFirst());
      throw known
          ? new NotUnderstoodException("draft.why.option", unknown.get())
          : new NotUnderstoodException("draft.why.command", "kubectl " + words.getFirst());
    }
  }

  Optional<String> option(String name) {
    return Optional.ofNullable(options.remove(name));
  }

  /** Its value, or an empty text. */
  String text(String name) {
    return option(name).orElse("");
  }

  String required(String name) {
    return option(name)
        .orElseThrow(() -> new NotUnderstoodException("draft.why.missing", "--" + name));
  }

  boolean isOn(String name) {
    String value = option(name).orElse("false");
    if (!value.matches("true|false")) {
      throw new NotUnderstoodException("draft.why.option", "--" + name + "=" + value);
    }
    return value.equals("true");
  }

  /** Go writes durations as runbooks do. */
  Optional<String> duration(String name) {
    Optional<String> value = option(name);
    if (value.isPresent() && !value.get().matches("([0-9]{1,6}[hms]){1,3}")) {
      throw new NotUnderstoodException("draft.why.option", "--" + name + "=" + value.get());
    }
    return value;
  }

  boolean hasWord() {
    return !words.isEmpty();
  }

  String word() {
    if (words.isEmpty()) {
      throw new NotUnderstoodException("draft.why.missing", "NAME");
    }
    return words.removeFirst();
  }

  List<String> rest() {
    List<String> rest = List.copyOf(words);
    words.clear();
    return rest;
  }

  void requireAllTaken() {
    if (!options.isEmpty()) {
      throw new NotUnderstoodException(
          "draft.why.option", "--" + options.keySet().iterator().next());
    }
    if (!words.isEmpty()) {
      throw new NotUnderstoodException("draft.why.option", words.getFirst());
    }
  }
}
