/** Freezes, runbooks and services, from files and a stand-in for Backstage. */
@NullMarked
package dev.tasuki.knowledge;

import org.jspecify.annotations.NullMarked;
