package dev.tasuki.diagnosis.log;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/** How serious a program says that a line is. */
public enum LogLevel {
  /** The line does not say. */
  @JsonProperty("none")
  NONE,
  /** Or less. */
  @JsonProperty("info")
  INFO,
  @JsonProperty("warning")
  WARNING,
  /** Or more. */
  @JsonProperty("error")
  ERROR;

  /** By the names of common libraries, and by the numbers of pino and bunyan. */
  static LogLevel of(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "trace",
          "debug",
          "dbg",
          "dbug",
          "fine",
          "verbose",
          "info",
          "inf",
          "information",
          "notice",
          "note",
          "i",
          "d",
          "10",
          "20",
          "30",
          "情報" ->
          INFO;
      case "warn", "warning", "wrn", "w", "40", "警告" -> WARNING;
      case "error",
          "err",
          "fail",
          "severe",
          "crit",
          "critical",
          "alert",
          "emerg",
          "emergency",
          "fatal",
          "ftl",
          "panic",
          "dpanic",
          "e",
          "f",
          "50",
          "60",
          "エラー",
          "重大",
          "致命的",
          "致命的エラー" ->
          ERROR;
      default -> NONE;
    };
  }
}
