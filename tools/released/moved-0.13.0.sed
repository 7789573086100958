# The new names of the classes that the tests of 0.13.0 import.
