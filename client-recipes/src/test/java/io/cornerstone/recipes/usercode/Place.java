package io.cornerstone.recipes.usercode;

/** A place that calls the user's code, and a script that leads there and checks what follows. */
record Place(String name, Script script) {
  interface Script {
    void run(Trial trial) throws Exception;
  }
}
