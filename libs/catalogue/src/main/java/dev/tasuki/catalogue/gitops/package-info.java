/**
 * The contracts about what deploys an object from Git: who controls a field, which commit changed
 * it, and whether a commit has arrived.
 */
@NullMarked
package dev.tasuki.catalogue.gitops;

import org.jspecify.annotations.NullMarked;
