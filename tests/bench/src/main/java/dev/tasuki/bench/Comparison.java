package dev.tasuki.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Variants side by side: in each round each of them, in turns of who is first. */
final class Comparison {

  static final String HEAD =
      "| at once | workflow | latency | approval to next step | CPU of the worker | CPU of the JVM | events | history |\n|"
          + " --- |".repeat(8)
          + "\n";

  private record Measure(String format, ToDoubleFunction<Segment.Cost> of) {}

  private static final List<Measure> TIMES =
      List.of(
          new Measure("%.0f ms", Segment.Cost::whole),
          new Measure("%.1f ms", Segment.Cost::onward),
          new Measure("%.1f ms", Segment.Cost::worker),
          new Measure("%.0f ms", Segment.Cost::process));

  private static final int WARM = 8;

  private final Optional<Stage> shared;
  private final List<ComparedWorkflow> variants;
  private int segments;

  /**
   * What is compared, the first variant being the measure of the others.
   *
   * @param shared absent for a new server in the JVM for each segment: that one gets slower with
   *     each run that it has had
   */
  Comparison(Optional<Stage> shared, List<ComparedWorkflow> variants) {
    this.shared = shared;
    this.variants = List.copyOf(variants);
  }

  /** Runs the rounds, and writes a row for each variant under {@link #HEAD}. */
  String rows(int rounds, int count, int atOnce) {
    List<List<Segment.Cost>> costs = new ArrayList<>();
    variants.forEach(_ -> costs.add(new ArrayList<>()));
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < variants.size(); i++) {
        int which = round % 2 == 0 ? i : variants.size() - 1 - i;
        costs.get(which).add(measure(variants.get(which), count, atOnce));
      }
    }
    return IntStream.range(0, variants.size())
        .mapToObj(i -> row(atOnce, i, costs.get(i), costs.getFirst()))
        .collect(Collectors.joining());
  }

  private Segment.Cost measure(ComparedWorkflow variant, int count, int atOnce) {
    System.gc();
    if (shared.isPresent()) {
      return new Segment(shared.get(), variant).measure("run" + segments++, count, atOnce);
    }
    try (Stage stage = new Stage()) {
      var _ = new Segment(stage, variant).measure("warm", WARM, WARM);
      return new Segment(stage, variant).measure("run", count, atOnce);
    }
  }

  private String row(int atOnce, int variant, List<Segment.Cost> own, List<Segment.Cost> base) {
    List<String> cells = new ArrayList<>(List.of("" + atOnce, variants.get(variant).name()));
    TIMES.forEach(time -> cells.add(variant == 0 ? median(time, own) : ratio(time, own, base)));
    Stage.Size size = own.getFirst().size();
    cells.add(String.valueOf(size.events()));
    cells.add("%.1f KB".formatted(size.bytes() / 1000.0));
    return "| " + String.join(" | ", cells) + " |\n";
  }

  private static String median(Measure measure, List<Segment.Cost> costs) {
    List<Double> values = costs.stream().map(measure.of()::applyAsDouble).toList();
    return measure.format().formatted(Measurements.of(values).median());
  }

  private static String ratio(Measure measure, List<Segment.Cost> own, List<Segment.Cost> base) {
    ToDoubleFunction<Segment.Cost> of = measure.of();
    List<Double> ratios =
        IntStream.range(0, own.size())
            .mapToObj(round -> of.applyAsDouble(own.get(round)) / of.applyAsDouble(base.get(round)))
            .toList();
    return "× " + Measurements.of(ratios).text();
  }
}
