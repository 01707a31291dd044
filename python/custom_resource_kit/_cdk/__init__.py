"""The parts of `define_construct`. No function contains them.

testing.py imports conversion.py, returned.py and spelling.py, so those and this file must load without aws-cdk-lib.
"""
