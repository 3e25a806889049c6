@NullMarked
package dev.tasuki.aws.generic;

import org.jspecify.annotations.NullMarked;
