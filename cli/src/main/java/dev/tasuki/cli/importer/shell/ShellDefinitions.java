package dev.tasuki.cli.importer.shell;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the state of a shell that no output can carry: functions, arrays and the files that it has
 * read with {@code source}. A later script repeats the definitions that it needs.
 */
public final class ShellDefinitions {
  private static final String FUNCTION = "(?:function\\h+([\\w-]+)|([\\w-]+)\\h*\\(\\))";
  private static final Pattern NAMED =
      Pattern.compile(FUNCTION + "|(?:declare\\h+-[aA]\\h+)?(\\w+)=\\(");
  private static final Pattern LOADS =
      Pattern.compile("(?:source|\\.|umask)\\h|eval\\h+\"?(?:\\$\\(|`)");

  /** The definitions by name. One that every script needs has its own text as its name. */
  private final Map<String, String> texts = new LinkedHashMap<>();

  /** The definitions that were made before a script began, and that it has not repeated yet. */
  public static final class Earlier {
    private final Map<String, String> left;

    private Earlier(Map<String, String> texts) {
      left = new LinkedHashMap<>(texts);
    }

    public List<String> neededBy(String command) {
      List<String> needed = new ArrayList<>();
      for (String name : List.copyOf(left.keySet())) {
        String text = left.get(name);
        if (text != null && (text.equals(name) || mentions(command, name))) {
          left.remove(name);
          needed.addAll(text.equals(name) ? List.of() : neededBy(text));
          needed.add(text);
        }
      }
      return needed;
    }
  }

  public static boolean hasFunction(String text) {
    return Pattern.compile("(?m)^\\h*" + FUNCTION).matcher(text).find();
  }

  private static boolean mentions(String command, String name) {
    return Pattern.compile("(?<![\\w-])" + name + "(?![\\w-])").matcher(command).find();
  }

  public Earlier soFar() {
    return new Earlier(texts);
  }

  /** Keeps a command if it is a definition, and says whether it is one. */
  public boolean note(String command) {
    Matcher named = NAMED.matcher(command);
    boolean hasName = named.lookingAt();
    if (hasName || LOADS.matcher(command).lookingAt()) {
      texts.put(hasName ? PlaceholderSyntax.name(named) : command, command);
      return true;
    }
    return false;
  }

  public boolean has(String name) {
    return texts.containsKey(name);
  }

  /** Whether a file has been read that may have set any variable. */
  public boolean hasLoadedFile() {
    return texts.keySet().stream()
        .anyMatch(name -> name.matches("(?s)(?:source|\\.|eval)\\h(?!.*activate$).*"));
  }
}
