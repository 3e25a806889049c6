package dev.tasuki.activities.tests.shell;

/** The supervisor with this machine's sh, which is dash on Debian and Ubuntu. */
class ShellPlaceIT extends ShellCases {
  @Override
  String installation() {
    return "echo $PATH";
  }

  @Override
  long floodBytes() {
    return 10_000_000;
  }
}
