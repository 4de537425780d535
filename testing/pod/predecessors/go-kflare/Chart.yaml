apiVersion: v2
name: kflare
description: A test fixture with the object names, selectors and CRD names of the Go kflare's chart. Its controller is an idle stand-in.
version: 0.6.5
