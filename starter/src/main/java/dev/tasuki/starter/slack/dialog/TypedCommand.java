package dev.tasuki.starter.slack.dialog;

import dev.tasuki.starter.text.ParameterText;
import dev.tasuki.starter.text.PastedText;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What was typed behind {@code /runbook}.
 *
 * @param verb in lower case; empty where nothing was typed
 * @param words those without a name
 * @param named from {@code name=value}, {@code --name value} and {@code --flag}, by name in any
 *     case
 * @param text as it was typed, without a confirmation
 */
record TypedCommand(
    String verb,
    List<String> words,
    SortedMap<String, String> named,
    String text,
    Optional<Confirmation> confirmation) {
  private static final Set<String> FLAGS = Set.of("all", "undo", "leave", "drill", "break-glass");

  /** Keyboards make quotes curly, and an apostrophe within a word is none. */
  private static final Pattern PIECE =
      Pattern.compile(
          "[\"“”＂]([^\"“”＂]*)[\"“”＂]|(?<![^\\s\\p{Z}=＝])(?:['‘’]([^'‘’]*)['‘’]|「([^」]*)」|`([^`]*)`)|([\\s\\p{Z}]+)|([^\"“”＂\\s\\p{Z}=＝]+|.)",
          Pattern.DOTALL);

  /** Keyboards make one dash of two hyphens. */
  private static final Pattern NAMED =
      Pattern.compile("(--|—|–)?([A-Za-z][-\\w.]*)(?:=(.*))?", Pattern.DOTALL);

  static TypedCommand parse(String escaped) {
    Confirmation.Split split = Confirmation.split(unescaped(escaped));
    Iterator<String> all = split(split.command()).iterator();
    String verb = all.hasNext() ? all.next().toLowerCase(Locale.ROOT) : "";
    List<String> words = new ArrayList<>();
    SortedMap<String, String> named = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    while (all.hasNext()) {
      String word = all.next();
      Matcher option = NAMED.matcher(word);
      if (!option.matches() || (option.group(1) == null && option.group(3) == null)) {
        words.add(word);
      } else if (named.put(
              option.group(2),
              Objects.requireNonNullElseGet(option.group(3), () -> valueOf(option.group(2), all)))
          != null) {
        throw Declined.usage("dialog.typed.twice", option.group(2));
      }
    }
    return new TypedCommand(verb, words, named, split.command(), split.confirmation());
  }

  static String unescaped(String text) {
    return PastedText.unescaped(text);
  }

  static String narrow(String text) {
    return ParameterText.narrow(text);
  }

  /** The run or runbook that it is about. */
  Optional<String> subject() {
    return words.stream().findFirst().map(word -> word.toLowerCase(Locale.ROOT));
  }

  Optional<String> option(String name) {
    return Optional.ofNullable(named.get(name));
  }

  boolean flag(String name) {
    return option(name).filter("true"::equalsIgnoreCase).isPresent();
  }

  /** The named reason, or else the words after so many. */
  String reason(int after) {
    return option("reason")
        .orElseGet(() -> words.stream().skip(after).collect(Collectors.joining(" ")))
        .strip();
  }

  /** Refuses other options: one that is passed over might have been meant to limit the command. */
  void allow(String... names) {
    for (String name : named.keySet()) {
      if (Stream.of(names).noneMatch(name::equalsIgnoreCase)) {
        throw Declined.usage("dialog.typed.option", verb, name);
      }
    }
  }

  private static String valueOf(String name, Iterator<String> rest) {
    if (FLAGS.contains(name.toLowerCase(Locale.ROOT))) {
      return "true";
    }
    if (!rest.hasNext()) {
      throw Declined.usage("dialog.typed.value", name);
    }
    return rest.next();
  }

  private static List<String> split(String text) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    Matcher piece = PIECE.matcher(text + " ");
    while (piece.find()) {
      if (piece.group(5) != null) {
        if (!word.isEmpty()) {
          words.add(word.toString());
        }
        word.setLength(0);
      } else if (piece.group(6) == null) {
        word.append(piece.group(), 1, piece.group().length() - 1);
      } else if ("\"“”＂".contains(piece.group())) {
        throw Declined.usage("dialog.typed.quote");
      } else {
        word.append(narrow(piece.group()));
      }
    }
    if (!words.isEmpty() && words.getFirst().equalsIgnoreCase("standing")) {
      return bounds(words);
    }
    return !words.isEmpty() && words.getFirst().matches("(?i)start|plan") ? pairs(words) : words;
  }

  /** Reads {@code --allow name=bound} as {@code allow.name=bound}, so that it can be repeated. */
  private static List<String> bounds(List<String> words) {
    List<String> joined = new ArrayList<>();
    for (String word : words) {
      boolean bound =
          !joined.isEmpty()
              && joined.getLast().matches("(--|—|–)(allow|input)")
              && word.contains("=");
      joined.add(bound ? joined.removeLast() + "." + word : word);
    }
    return joined;
  }

  /** Reads {@code name = value}, and the command line's {@code -p name=value}. */
  private static List<String> pairs(List<String> words) {
    List<String> pairs = new ArrayList<>();
    Iterator<String> rest = words.iterator();
    while (rest.hasNext()) {
      String word = rest.next();
      if (word.equals("=") && pairs.size() > 2 && rest.hasNext()) {
        pairs.add(pairs.removeLast() + word + rest.next());
      } else if (!word.equals("-p")) {
        pairs.add(word.replaceFirst("^-p=", ""));
      }
    }
    return pairs;
  }
}
