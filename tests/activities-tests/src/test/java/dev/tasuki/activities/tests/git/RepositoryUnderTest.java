package dev.tasuki.activities.tests.git;

import java.util.List;
import java.util.Map;

/** A new repository on one of the three kinds of server, as its team sees and changes it. */
interface RepositoryUnderTest {
  /** Of the system in {@code tasuki.yml}. */
  String kind();

  /** Git is at {@code SITE/PROJECT.git}. */
  String site();

  String project();

  /** An administrator's, which is the token that could do most harm. */
  String token();

  /**
   * Commits new contents of files as saburo, and returns the commit. A new branch begins at main.
   */
  String commit(String branch, String subject, Map<String, String> files);

  List<String> branches();

  String tip(String branch);

  /** Of the newest commit. */
  String message(String branch);

  String file(String branch, String path);

  /** How many commits the branch has in its history. */
  int length(String branch);

  /** Of each pull request, oldest first: {@code open}, {@code closed} or {@code merged}. */
  List<String> pullRequests();

  void requireReview();

  void requireCheck();

  /** Only hanako may merge into main. */
  void restrictMerging();

  /** A merge needs a review, the check, and a branch that has every commit of main. */
  void requireUpToDate();

  /** As hanako. */
  void updateBranch(int number, boolean rebase);

  void allowOnlySquash();

  void allowOnlyRebase();

  void deleteMergedBranches();

  /** Returns the number of the new pull request into main. */
  int open(String branch, String title);

  void approve(int number);

  void passCheck(int number);

  void markAsDraft(int number);

  void retarget(int number, String base);

  /** As hanako, with a merge commit. */
  void merge(int number);

  void close(int number);
}
