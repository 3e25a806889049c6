package dev.tasuki.activities.gitops.render.files;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.values.message.Text;
import java.util.stream.Collectors;

/** A pattern of paths with {@code *}, {@code ?}, character classes and alternatives in braces. */
public final class Glob {
  private final Pattern pattern;

  private Glob(String glob, boolean bySegment) throws NotRendered {
    String any = bySegment ? "[^/]" : ".";
    StringBuilder regex = new StringBuilder();
    int braces = 0;
    int at = 0;
    while (at < glob.length()) {
      char next = glob.charAt(at++);
      if (next == '*' && bySegment && glob.startsWith("*/", at)) {
        regex.append("(?:.*/)?");
        at += 2;
      } else if (next == '*') {
        regex.append(glob.startsWith("*", at) ? "." : any).append('*');
      } else if (next == '?') {
        regex.append(any);
      } else if (next == '[' && glob.indexOf(']', at) > at) {
        int end = glob.indexOf(']', at) + 1;
        regex.append('[').append(glob.substring(at, end).replaceFirst("^!", "^"));
        at = end;
      } else if (next == '{') {
        regex.append("(?:");
        braces++;
      } else if (braces > 0 && (next == ',' || next == '}')) {
        regex.append(next == ',' ? '|' : ')');
        braces -= next == '}' ? 1 : 0;
      } else {
        char literal = next == '\\' && at < glob.length() ? glob.charAt(at++) : next;
        regex.append(Pattern.quote(String.valueOf(literal)));
      }
    }
    try {
      pattern = Pattern.compile(regex.toString(), Pattern.DOTALL);
    } catch (PatternSyntaxException e) {
      throw WhyNot.of(Text.of("render.bad-setting", glob));
    }
  }

  /** A star also matches slashes. */
  public static Glob ofText(String glob) throws NotRendered {
    return new Glob(glob, false);
  }

  /** Only two stars match slashes. */
  public static Glob ofPath(String glob) throws NotRendered {
    return new Glob(glob, true);
  }

  /** The leading segments that have no wildcard, at or below which all matches are. */
  public static String fixedPart(String glob) {
    return TreePaths.segments(glob).stream()
        .takeWhile(segment -> segment.chars().noneMatch(c -> "*?[{\\".indexOf(c) >= 0))
        .collect(Collectors.joining("/"));
  }

  public boolean matches(String path) {
    return pattern.matches(path);
  }
}
