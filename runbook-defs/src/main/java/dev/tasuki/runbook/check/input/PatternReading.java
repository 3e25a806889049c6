package dev.tasuki.runbook.check.input;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Compiles a regular expression to a nondeterministic finite automaton. It supports only the syntax
 * used in input patterns.
 */
final class PatternReading {
  private static final int MOST_STATES = 5_000;

  /** A way from one state to another; without characters it is free. */
  record Way(int to, boolean free, IntPredicate takes) {}

  /** The pattern has something that is not known here, or is too large. */
  static final class Untold extends Exception {
    private static final long serialVersionUID = 1L;
  }

  /** Some part, between two states. */
  private record Part(int from, int to) {}

  private final int[] pattern;
  private final List<List<Way>> ways = new ArrayList<>();
  private final int first;
  private final int last;
  private int at;

  PatternReading(String written) throws Untold {
    this.pattern = written.codePoints().toArray();
    Part whole = either();
    if (at < pattern.length) {
      throw new Untold();
    }
    this.first = whole.from();
    this.last = whole.to();
  }

  int first() {
    return first;
  }

  int last() {
    return last;
  }

  List<Way> from(int state) {
    return ways.get(state);
  }

  private int state() throws Untold {
    if (ways.size() >= MOST_STATES) {
      throw new Untold();
    }
    ways.add(new ArrayList<>());
    return ways.size() - 1;
  }

  private void free(int from, int to) {
    ways.get(from).add(new Way(to, true, _ -> false));
  }

  private boolean next(int character) {
    if (at < pattern.length && pattern[at] == character) {
      at++;
      return true;
    }
    return false;
  }

  private Part either() throws Untold {
    Part one = sequence();
    while (next('|')) {
      Part other = sequence();
      Part both = new Part(state(), state());
      free(both.from(), one.from());
      free(both.from(), other.from());
      free(one.to(), both.to());
      free(other.to(), both.to());
      one = both;
    }
    return one;
  }

  private Part sequence() throws Untold {
    int from = state();
    int to = from;
    while (at < pattern.length && pattern[at] != '|' && pattern[at] != ')') {
      Part one = repeated();
      free(to, one.from());
      to = one.to();
    }
    return new Part(from, to);
  }

  private Part repeated() throws Untold {
    int begin = at;
    Part one = single();
    int least = 1;
    int most = 1;
    if (next('*')) {
      least = 0;
      most = Integer.MAX_VALUE;
    } else if (next('+')) {
      most = Integer.MAX_VALUE;
    } else if (next('?')) {
      least = 0;
    } else if (next('{')) {
      least = number();
      most = next(',') ? (pattern[at] == '}' ? Integer.MAX_VALUE : number()) : least;
      if (!next('}')) {
        throw new Untold();
      }
    } else {
      return one;
    }
    next('?');
    int end = at;
    Part all = repeated(one, begin, least, most);
    at = end;
    return all;
  }

  /** Builds a repetition by parsing the repeated part again for each possible occurrence. */
  private Part repeated(Part one, int begin, int least, int most) throws Untold {
    int from = state();
    int end = state();
    int to = from;
    Part turn = one;
    int times = most == Integer.MAX_VALUE ? Math.max(1, least) : most;
    for (int i = 0; i < times; i++) {
      if (i > 0) {
        at = begin;
        turn = single();
      }
      if (i >= least) {
        free(to, end);
      }
      free(to, turn.from());
      to = turn.to();
    }
    if (most == Integer.MAX_VALUE) {
      free(turn.to(), turn.from());
    }
    free(to, end);
    return new Part(from, end);
  }

  private int number() throws Untold {
    int begin = at;
    int number = 0;
    while (at < pattern.length && Character.isDigit(pattern[at]) && at - begin < 4) {
      number = number * 10 + Character.digit(pattern[at], 10);
      at++;
    }
    if (at == begin || at >= pattern.length) {
      throw new Untold();
    }
    return number;
  }

  private Part single() throws Untold {
    int character = pattern[at];
    at++;
    return switch (character) {
      case '(' -> {
        if (next('?') && !next(':')) {
          throw new Untold();
        }
        Part inner = either();
        if (!next(')')) {
          throw new Untold();
        }
        yield inner;
      }
      case '[' -> taking(characters());
      case '.' -> taking(one -> one != '\n');
      case '\\' -> taking(escaped());
      case '^', '$' -> {
        int here = state();
        yield new Part(here, here);
      }
      case '*', '+', '?', '{' -> throw new Untold();
      default -> taking(one -> one == character);
    };
  }

  private Part taking(IntPredicate characters) throws Untold {
    Part part = new Part(state(), state());
    ways.get(part.from()).add(new Way(part.to(), false, characters));
    return part;
  }

  private IntPredicate characters() throws Untold {
    boolean other = next('^');
    IntPredicate all = _ -> false;
    boolean begins = true;
    while (begins || !next(']')) {
      begins = false;
      if (at >= pattern.length
          || (pattern[at] == '[' && at + 1 < pattern.length && pattern[at + 1] == ':')) {
        throw new Untold();
      }
      int low = pattern[at];
      at++;
      if (low == '\\') {
        all = all.or(escaped());
      } else if (at + 1 < pattern.length && pattern[at] == '-' && pattern[at + 1] != ']') {
        int high = pattern[at + 1];
        at += 2;
        if (high == '\\') {
          throw new Untold();
        }
        all = all.or(one -> one >= low && one <= high);
      } else {
        all = all.or(one -> one == low);
      }
    }
    return other ? all.negate() : all;
  }

  private IntPredicate escaped() throws Untold {
    if (at >= pattern.length) {
      throw new Untold();
    }
    int character = pattern[at];
    at++;
    IntPredicate digit = one -> one >= '0' && one <= '9';
    IntPredicate space = one -> " \t\n\f\r".indexOf(one) >= 0;
    IntPredicate word =
        digit.or(one -> (one >= 'a' && one <= 'z') || (one >= 'A' && one <= 'Z') || one == '_');
    return switch (character) {
      case 'd' -> digit;
      case 'D' -> digit.negate();
      case 's' -> space;
      case 'S' -> space.negate();
      case 'w' -> word;
      case 'W' -> word.negate();
      case 'n' -> one -> one == '\n';
      case 't' -> one -> one == '\t';
      default -> {
        if (Character.isLetterOrDigit(character)) {
          throw new Untold();
        }
        yield one -> one == character;
      }
    };
  }
}
