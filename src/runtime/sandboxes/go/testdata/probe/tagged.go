//go:build tagged

package main

func init() { variant = "tagged" }
